/**
 * Keeps many HTTP requests running at the same time until it is killed, and at most for a minute. It is a process of its
 * own, so that the clients that a test measures do not wait for it. Arguments: the server's URL, the number of requests,
 * and a JSON object with `headers` and `body`. Sends the process that started it a message once the first response has arrived,
 * and answers each message with the number of responses so far.
 */
import { Agent, request } from "node:http";

const [, , url, count, json] = process.argv;
const { headers, body } = JSON.parse(json);
const agent = new Agent({ keepAlive: true, maxSockets: Number(count) });
const options = { method: "POST", agent, headers: { "content-type": "application/json", ...headers } };

let responses = 0;
function send() {
  const sent = request(url, options, (response) => {
    response.resume();
    response.once("end", () => {
      responses += 1;
      if (responses === 1) process.send("started");
      send();
    });
  });
  sent.on("error", () => setTimeout(send, 10));
  sent.end(body);
}
for (let index = 0; index < Number(count); index += 1) send();
process.on("message", () => process.send(responses));
process.once("disconnect", () => process.exit());
setTimeout(() => process.exit(), 60_000);

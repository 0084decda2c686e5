// npm only warns of an older Node. With one, the server could migrate its database and then fail during a meeting.
if (parseInt(process.versions.node, 10) < 26) {
  console.error(
    `Rotunda needs Node 26 or newer, but this is Node ${process.versions.node}. Get it from https://nodejs.org/.`,
  );
  process.exit(1);
}

import asyncio
import sys

from gql import Client, GraphQLRequest
from gql.transport.aiohttp import AIOHTTPTransport
from gql.transport.websockets import WebsocketsTransport

SIGN_IN = """mutation ($code: String!) {
  signIn(input: { accessCode: $code }) { ... on SignInSuccess { accessToken } ... on DomainError { message } }
}"""
ROUND_TABLES = "{ conferences(first: 1) { nodes { roundTables { id title liveCursor } } } }"
EVENTS = """subscription ($id: ID!, $after: String) {
  roundTableEvents(roundTableId: $id, after: $after) { __typename cursor ... on CommentEvent { comment { body } } }
}"""


async def follow(url: str, code: str) -> None:
    async with Client(transport=AIOHTTPTransport(url), fetch_schema_from_transport=True) as http:
        result = (await http.execute(GraphQLRequest(SIGN_IN, variable_values={"code": code})))["signIn"]
    if "accessToken" not in result:
        sys.exit(result["message"])

    token = {"authorization": f"Bearer {result['accessToken']}"}
    socket = WebsocketsTransport(url.replace("http", "ws", 1), init_payload=token)
    async with Client(transport=socket, schema=http.client.schema) as live:
        table = (await live.execute(GraphQLRequest(ROUND_TABLES)))["conferences"]["nodes"][0]["roundTables"][0]
        print("Events of", table["title"], flush=True)
        variables = {"id": table["id"], "after": table["liveCursor"]}
        async for data in live.subscribe(GraphQLRequest(EVENTS, variable_values=variables)):
            print(data["roundTableEvents"], flush=True)


asyncio.run(follow(*sys.argv[1:]))

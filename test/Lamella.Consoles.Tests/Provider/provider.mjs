// An OpenID provider on loopback: node provider.mjs PORT REDIRECT. It signs in the person that the cookie "person" names, and ends with its input.
import { createServer } from "node:http";
import Provider from "oidc-provider";

const [port, redirect] = process.argv.slice(2);
const people = {
  "u-1": { name: "Steward of the provider", groups: ["staff", "data-stewards"] },
  "u-2": { name: "Other staff", groups: ["staff"] },
};
const provider = new Provider(`http://127.0.0.1:${port}`, {
  clients: [{ client_id: "lamella", client_secret: "of-this-test", redirect_uris: [redirect], token_endpoint_auth_method: "client_secret_post" }],
  claims: { openid: ["sub"], profile: ["name"], groups: ["groups"] },
  cookies: { keys: ["of-this-test"] },
  features: { devInteractions: { enabled: false } },
  pkce: { required: () => true },
  findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, ...people[sub] }) }),
});
const answer = provider.callback();

async function signIn(request, response) {
  const { params } = await provider.interactionDetails(request, response);
  const accountId = /person=([\w-]+)/.exec(request.headers.cookie)[1];
  const grant = new provider.Grant({ accountId, clientId: params.client_id });
  grant.addOIDCScope(params.scope);
  await provider.interactionFinished(request, response, { login: { accountId }, consent: { grantId: await grant.save() } });
}

createServer((request, response) => (request.url.startsWith("/interaction/") ? signIn : answer)(request, response))
  .listen(Number(port), "127.0.0.1", () => console.log("listening"));
process.stdin.on("end", () => process.exit()).resume();

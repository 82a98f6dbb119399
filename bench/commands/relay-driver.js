// @ts-check
/** A node of inputs/relay.ts as a library, served by a built clone: node relay-driver.js DIRECTORY. */
import { packageIn } from "./package.js";

const { serveDriver } = await packageIn(process.argv[2]);

serveDriver(({ node, nodes, send }) => {
  let seen = 0;
  /** @param {{ count: number }} token */
  const pass = ({ count }) => {
    seen = count + 1;
    send({ to: (node % nodes) + 1, type: "Token", count: seen });
  };
  return { inputs: { start: () => pass({ count: 0 }) }, deliver: pass, view: () => ({ seen }) };
});

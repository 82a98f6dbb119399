/** The generated reference for the variants of Raft and Zab is complete, so that their authors need no source code. */
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { beforeAll, expect, test } from "vitest";
import type { Entry } from "../../.vitepress/reference/declarations.js";
import { specModules } from "../../.vitepress/reference/package.js";
import { protocolBlocks } from "../../.vitepress/reference/protocol-page.js";
import { type Protocol, readProtocols } from "../../.vitepress/reference/protocols.js";
import { defineRaft } from "../../specs/raft/define.ts";
import { followerWrites } from "../../specs/raft/modules/follower-writes.ts";
import { SWITCHES } from "../../specs/raft/modules/index.ts";
import { defineZab } from "../../specs/zab/define.ts";
import { Server as ZabServer } from "../../specs/zab/server.ts";
import type { Description } from "../../src/cli/describe/describe.ts";
import { IdSet } from "../../src/spec/values/ids.ts";
import { dscheck, ROOT } from "../cli/binary.ts";

/** Each page's introduction explains these arguments. */
const COMMON_ARGUMENTS = ["me", "s", "m"];

let protocols: Record<"raft" | "zab", Protocol>;
beforeAll(() => {
  protocols = readProtocols();
});

const groupsOf = ({ sections }: Protocol) => sections.flatMap(({ groups }) => groups);

function entriesOf(protocol: Protocol): Entry[] {
  return groupsOf(protocol).flatMap(({ entries }) => entries.flatMap((entry) => [entry, ...entry.members]));
}

function namesUnder(protocol: Protocol, heading: string): string[] {
  const groups = groupsOf(protocol).filter((group) => group.heading === heading);
  return groups.flatMap(({ entries }) => entries.map(({ name }) => name)).sort();
}

test.each(["raft", "zab"] as const)("each entry of %s has a doc comment that names its arguments", (name) => {
  const lacking = entriesOf(protocols[name]).flatMap(({ file, name, comment, parameters }) => {
    if (comment === "") return `${file}: ${name} has no doc comment`;
    return parameters
      .filter((one) => !COMMON_ARGUMENTS.includes(one) && !new RegExp(`\\b${one}\\b`).test(comment))
      .map((one) => `${file}: the doc comment of ${name} does not name the argument ${one}`);
  });
  expect(lacking).toEqual([]);
});

test.each(["raft", "zab"] as const)("describe --rules lists the same rules of %s, with comments", (name) => {
  const { stdout } = dscheck(["describe", `specs/${name}.ts`, "--rules", "--format", "json"]);
  const rules = (JSON.parse(stdout) as Description).rules!.filter(
    ({ kind, meaning }) => kind === "rule" && meaning !== "",
  );
  expect(rules.map((rule) => rule.name).sort()).toEqual(namesUnder(protocols[name], "Rules"));
});

test("the type of each module says how to switch it on", () => {
  const modules = protocols.raft.sections.flatMap(({ module }) => module ?? []);
  expect(modules.filter(({ comment }) => !/switch/i.test(comment))).toEqual([]);
});

test("the page of Raft has exactly the rules and fields of a cluster with all modules", () => {
  const found = { rules: [""], fields: [""] };
  const switches = Object.fromEntries(Object.keys(SWITCHES).map((name) => [name, true]));
  const spec = defineRaft({
    name: "all modules",
    defaults: { ...switches, compaction: true, chunks: 2, tornWrites: true },
    modules: [followerWrites],
    change: {
      declare: (_, { nodes, server, rules }) => {
        found.rules = Object.keys(rules);
        found.fields = Object.keys(server.initialOf(IdSet.membersOf(nodes)[0]).toObject());
      },
    },
  });
  spec.instantiate(spec.resolve({}));
  expect(namesUnder(protocols.raft, "Rules")).toEqual(found.rules.sort());
  expect(["id", ...namesUnder(protocols.raft, "Server fields")].sort()).toEqual(found.fields.sort());
});

test("the page of Zab has exactly the rules and fields of an ensemble", () => {
  let rules: string[] = [];
  const spec = defineZab({
    name: "unchanged",
    change: {
      declare: (_, zab) => {
        rules = Object.keys(zab.rules);
      },
    },
  });
  spec.instantiate(spec.resolve({}));
  expect(namesUnder(protocols.zab, "Rules")).toEqual(rules.sort());
  expect(namesUnder(protocols.zab, "Server fields")).toEqual(Object.keys(ZabServer().toObject()).sort());
});

test.each(["raft", "zab"] as const)("the page of %s names all that its published bugs import", (name) => {
  const page = protocolBlocks(protocols[name]).join("\n");
  const reports = specModules().filter((file) => file.startsWith(`specs/${name}/reports/`));
  const missing = reports.flatMap((report) =>
    [
      ...readFileSync(join(ROOT, report), "utf8").matchAll(/^import (?:type )?\{([^}]*)\} from "(\..*)"/gm),
    ].flatMap(([, names, path]) => {
      const file = posix.join(posix.dirname(report), path);
      const imported = names.match(/\w+/g)!.filter((one) => one !== "type");
      return imported.filter(
        (one) => !page.includes(`"dscheck/${file}"`) || !new RegExp(`[\`{] ?${one}[\` ]`).test(page),
      );
    }),
  );
  expect(missing).toEqual([]);
});

test.each([
  ["raft", 'import type { ReadIndex } from "dscheck/specs/raft/modules/read-index.ts";'],
  ["raft", "isConfirmed: (me: Me, acks: Set<Node>) => boolean"],
  ["raft", "function configurationAt(me: Me, index = me.log.size): Configuration"],
  ["raft", "`.outgoing` | `Set<Node>` | The voters of C(old)"],
  ["raft", "| `InstallSnapshot` |  | A leader sends its snapshot"],
  ["raft", "isUpToDateWithServer: (me, lastLogTerm, lastLogIndex, mine) => ..."],
  ["zab", "newEpochWithServer: (me, heard) => ..."],
  ["zab", 'import { lastZxid } from "dscheck/specs/zab/server.ts";'],
  ["zab", "| `ACK, COMMIT` |"],
] as const)("the page of %s shows %s", (name, text) => {
  expect(protocolBlocks(protocols[name]).join("\n")).toContain(text);
});

# Invariant FewWrites is violated after 4 steps (two.ts:15)
# From: npx dscheck two.ts --one-model
spec: ././two.ts
steps:
  - Write(b1, b1)
  - Write(b1, b1)
  - Write(b1, b1)
  - Write(b1, b1)
expect: violated:FewWrites
# dscheck may replace this file until you edit it. Checksum: 7279c7a9bdd60213

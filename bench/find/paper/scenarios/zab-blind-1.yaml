spec: zab-blind-1.ts
parameters: { nodes: 3, maxEpoch: 1, requests: 2 }
steps:
  - "Lead(n1)"
  - "Follow(n2, n1)"
  - "OnCEpoch(n2->n1)"
  - "OnNewEpoch(n1->n2)"
  - "OnAckE(n2->n1)"
  - "OnNewLeader(n1->n2)"
  - "OnAckLd(n2->n1)"
  - "ClientRequest(n1)"
  - "Follow(n3, n1)"
  - "OnCEpoch(n3->n1)"
  - "ClientRequest(n1)"
  - "OnNewEpoch(n1->n3)"
  - "OnNewLeader(n1->n3)"
  - "OnPropose(n1->n3)"
expect: violated:HistoriesOfAnEpochAgree

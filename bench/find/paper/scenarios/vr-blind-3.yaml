spec: vr-blind-3.ts
parameters: { nodes: 3, maxView: 4, requests: 1 }
steps:
  - "Timeout(r3)"
  - {"action":"OnStartViewChange(r3->r1)","message":{"view":1}}
  - {"action":"OnDoViewChange(r1->r2)","message":{"view":1}}
  - "Timeout(r3)"
  - {"action":"OnStartViewChange(r3->r1)","message":{"view":2}}
  - {"action":"OnStartViewChange(r1->r3)","message":{"view":2}}
  - {"action":"OnDoViewChange(r3->r3)","message":{"view":2}}
  - {"action":"OnDoViewChange(r1->r3)","message":{"view":2}}
  - "ClientRequest(r3)"
  - "OnStartView(r3->r1)"
  - "OnPrepare(r3->r1)"
  - "OnPrepareOk(r1->r3)"
  - "Timeout(r1)"
  - "Timeout(r1)"
  - {"action":"OnStartViewChange(r1->r2)","message":{"view":4}}
  - {"action":"OnDoViewChange(r2->r2)","message":{"view":4}}
expect: violated:CommittedSurvives

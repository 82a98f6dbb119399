spec: vr-blind-1.ts
parameters: { nodes: 3, maxView: 2, requests: 1 }
steps:
  - "Timeout(r3)"
  - {"action":"OnStartViewChange(r3->r2)","message":{"view":1}}
  - {"action":"OnStartViewChange(r2->r3)","message":{"view":1}}
  - {"action":"OnDoViewChange(r3->r2)","message":{"view":1}}
  - {"action":"OnDoViewChange(r2->r2)","message":{"view":1}}
  - "Timeout(r3)"
  - {"action":"OnStartViewChange(r3->r1)","message":{"view":2}}
  - {"action":"OnStartViewChange(r1->r3)","message":{"view":2}}
  - {"action":"OnDoViewChange(r3->r3)","message":{"view":2}}
  - {"action":"OnDoViewChange(r1->r3)","message":{"view":2}}
  - "OnStartView(r2->r1)"
  - "ClientRequest(r2)"
  - "OnPrepare(r2->r1)"
  - "OnPrepareOk(r1->r2)"
expect: violated:CommittedSurvives

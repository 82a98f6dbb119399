<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="dscheck" tests="2" failures="0" errors="0" skipped="0" time="0.000">
  <testsuite name="ping (nodes=2, loss=1)" tests="2" failures="0" errors="0" skipped="0" time="0.000" file="test/fixtures/ping.ts">
    <properties>
      <property name="dscheck" value="(of dscheck)"/>
      <property name="command" value="npx dscheck test/fixtures/ping.ts --nodes 2 --faults loss=1"/>
      <property name="verdict" value="holds-within"/>
      <property name="exitCode" value="0"/>
      <property name="distinct" value="5"/>
      <property name="depth" value="3"/>
    </properties>
    <testcase name="AllAnswered" classname="dscheck.ping (nodes=2, loss=1)" time="0.000" file="test/fixtures/ping.ts" line="47"/>
    <testcase name="deadlock" classname="dscheck.ping (nodes=2, loss=1)" time="0.000" file="test/fixtures/ping.ts"/>
    <system-out>Checked   AllAnswered holds; no deadlock
Bounds    nodes=2, asks=1
Faults    loss=1
States    7 generated, 5 distinct, 0 queued; depth 3
Time      (of this run)
Next      To look for bugs in random runs with a fault that was off:
            npx dscheck test/fixtures/ping.ts --nodes 2 --faults loss=1 --faults duplication=1 --simulate --vary
Verdict   HOLDS WITHIN BOUNDS: every property holds within the listed bounds.
</system-out>
  </testsuite>
</testsuites>

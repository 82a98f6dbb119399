<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="dscheck" tests="2" failures="1" errors="0" skipped="0" time="0.000">
  <testsuite name="lock (enter=weak)" tests="2" failures="1" errors="0" skipped="0" time="0.000" file="test/fixtures/lock.ts">
    <properties>
      <property name="dscheck" value="(of dscheck)"/>
      <property name="command" value="npx dscheck test/fixtures/lock.ts"/>
      <property name="verdict" value="violated"/>
      <property name="exitCode" value="13"/>
      <property name="distinct" value="7"/>
      <property name="depth" value="4"/>
    </properties>
    <testcase name="Served" classname="dscheck.lock (enter=weak)" time="0.000" file="test/fixtures/lock.ts" line="23">
      <failure message="Temporal property Served(p1) is violated: steps 2 to 4 can repeat forever" type="temporal">Temporal property Served(p1) is violated: steps 2 to 4 can repeat forever (test/fixtures/lock.ts:23)
  who wants the lock gets it

A shortest path to a loop that violates the property, without faults.

      0  initial state
         at[p1, p2, p3]  idle
      1  Want(p1)
         at[p1]  idle -&gt; want
     --  the following steps repeat forever:
      2  Want(p2)
         at[p2]  idle -&gt; want
      3  Enter(p2)
         at[p2]  want -&gt; in
      4  Exit(p2)
         at[p2]  in -&gt; idle
     --  back to the state after step 1

In the last state, Served(p1) read at[p1]=want (step 1).
Enabled, but not fair: Want(p2), Want(p3).
Why this behaviour is fair:
  Enter(p1)             disabled after step 3
  Enter(p2)             taken at step 3
  Exit(p2)              taken at step 4
  Exit(p1) and 1 other  disabled throughout the loop
  Enter(p3)             disabled throughout the loop
Read      The premise of Served(p1) is true after step 1, but its goal never becomes true. Enter(p1)
          is never taken. Weak fairness allows that, because it is disabled after step 3.

To run this again:
npx dscheck test/fixtures/lock.ts</failure>
    </testcase>
    <testcase name="deadlock" classname="dscheck.lock (enter=weak)" time="0.000" file="test/fixtures/lock.ts"/>
    <system-out>Read      The premise of Served(p1) is true after step 1, but its goal never becomes true. Enter(p1)
          is never taken. Weak fairness allows that, because it is disabled after step 3.
States    19 generated, 7 distinct, 0 queued; depth 4
Next      To check a repair, make it in a copy, and run:
            npx dscheck diff test/fixtures/lock.ts test/fixtures/lock-repaired.ts --repeat t0.0.1.4.7
Command   npx dscheck test/fixtures/lock.ts
Debug     npx dscheck replay test/fixtures/lock.ts --inspect
Verdict   VIOLATED: temporal property Served, because steps 2 to 4 can repeat forever.
</system-out>
  </testsuite>
</testsuites>

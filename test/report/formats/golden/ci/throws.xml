<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="dscheck" tests="3" failures="0" errors="1" skipped="2" time="0.000">
  <testsuite name="small" tests="3" failures="0" errors="1" skipped="2" time="0.000" file="throws.ts">
    <properties>
      <property name="dscheck" value="(of dscheck)"/>
      <property name="command" value="npx dscheck throws.ts"/>
      <property name="verdict" value="failed"/>
      <property name="exitCode" value="75"/>
      <property name="distinct" value="2"/>
      <property name="depth" value="1"/>
    </properties>
    <testcase name="Off" classname="dscheck.small" time="0.000" file="throws.ts" line="13">
      <skipped message="undecided: the search ended at the first violation; use --continue to check the remaining properties"/>
    </testcase>
    <testcase name="deadlock" classname="dscheck.small" time="0.000" file="throws.ts">
      <skipped message="undecided: the search ended at the first violation; use --continue to check the remaining properties"/>
    </testcase>
    <testcase name="action Break" classname="dscheck.small" time="0.000" file="throws.ts" line="10">
      <error message="Action Break threw after 1 step: bad ]]&gt; \u0001 😀 \ud800 | &lt;b&gt; `x` &amp; é; end" type="action-error">Action Break threw after 1 step (throws.ts:10)
  bad ]]&gt; \u0001 😀 \ud800 | &lt;b&gt; `x` &amp; é; end

The stack, with the innermost call first:
  throws.ts:10  if (s.get(on)) throw new Error("bad ]]&gt; \u0001 \u{1f600} \ud800 | &lt;b&gt; `x` &amp; é; en...

A shortest trace, without faults. * marks likely causes.

      0  initial state
         on  false
*     1  Switch
         on  false -&gt; true

The action failed in this state:
  on  true
Read      Step 1, Switch, set on to true. Break read that value.

To run this again:
npx dscheck throws.ts</error>
    </testcase>
    <system-out>Read      Step 1, Switch, set on to true. Break read that value.
States    3 generated, 2 distinct, 0 queued; depth 1
Next      To check a repair, make it in a copy, and run:
            npx dscheck diff throws.ts throws-repaired.ts --repeat w0.0.1
Command   npx dscheck throws.ts
Debug     npx dscheck replay throws.ts --inspect
Verdict   FAILED: action Break threw after 1 step: bad ]]&gt; \u0001 😀 \ud800 | &lt;b&gt; `x` &amp; é; end.
          This error does not say whether the properties hold.
</system-out>
  </testsuite>
</testsuites>

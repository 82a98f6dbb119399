# A self-hosted runner must be version 2.327.1 or later.
name: dscheck
description: Checks the consensus specs of dscheck.config.ts, and reports failures with annotations, a summary and traces
branding:
  icon: check-circle
  color: blue

inputs:
  config:
    description: The configuration file, relative to working-directory. The default is dscheck.config.ts.
    default: ""
  base:
    description: The git revision to compare with. The default is the target branch of a pull request or a merge queue.
    default: ""
  arguments:
    description: >-
      More options for "dscheck ci", separated by spaces or line breaks, such as --fail-fast. Set --max-seconds below the job's
      timeout-minutes, so that an unfinished check is saved for the next run.
    default: ""
  version:
    description: >-
      The version of dscheck to fetch from your npm registry; dscheck is not in the public one. The default is the version that
      the project has installed.
    default: ""
  command:
    # Without "--" npx takes the next word for the value of "--no".
    description: The command that runs your own build of dscheck, with its words separated by spaces. Ignored if version is set.
    default: npx --no -- dscheck
  working-directory:
    description: The directory to run in, relative to the workspace.
    default: .
  node-version:
    description: >-
      The version of Node.js to set up, 26 or later. The later steps of the job use it too. Leave it empty to keep the installed version.
    default: "26"
  cache:
    description: >-
      Whether to cache results and checkpoints between runs. Unchanged checks are then skipped, and unfinished checks resume.
      Each run saves a new copy, and GitHub keeps 10 GB, which is too little for hundreds of millions of states.
      To use your own disk instead, set this to "false" and add "--cache DIRECTORY" to the arguments.
    default: "true"
  artifact:
    description: >-
      The name of the uploaded reports. Leave it empty to upload nothing. Later jobs of a matrix, and later uses within a job,
      append their number to the default name. Other jobs that use this action need different names.
    default: dscheck-report
  upload-sarif:
    description: >-
      Whether to upload findings to code scanning, if every check has finished. Requires the permission "security-events write",
      and in a private repository also "actions read" and GitHub Code Security.
    default: "false"
  category:
    description: >-
      The category for code scanning. An upload replaces the previous upload of its category. The default is derived from
      the configuration's path and the number of the matrix job. If you run one configuration twice, give each run its own category.
    default: ""

outputs:
  verdict:
    description: >-
      "as-expected", "not-run", "weaker", or the verdict of the first check that failed. If that check holds, the verdict is
      "in-doubt" for a doubt, and otherwise "unexpected". An unfinished check or an interrupt gives "stopped", if no other check failed. No output is set
      if dscheck refuses the configuration.
    value: ${{ steps.check.outputs.verdict }}
  states:
    description: The total number of distinct states of all checks.
    value: ${{ steps.check.outputs.states }}
  trace:
    description: >-
      The first counterexample of a failed check; if all checks passed, the first expected one. Its path starts with the output
      "reports". Empty if there is none.
    value: ${{ steps.check.outputs.trace }}
  reports:
    description: The directory of the reports, relative to working-directory. The path is absolute if it is outside.
    value: ${{ steps.check.outputs.reports }}
  complete:
    description: >-
      "true" if every check has finished. Otherwise the reports may lack findings that still apply.
    value: ${{ steps.check.outputs.complete }}

runs:
  using: composite
  steps:
    # Jobs of a matrix, and uses in one job, must not overwrite what the others keep. The first has the plain names.
    - id: names
      shell: bash
      env:
        DSCHECK_JOB: ${{ strategy.job-index }}
      run: |
        use=$(( ${DSCHECK_USE:-0} + 1 ))
        echo "DSCHECK_USE=$use" >> "$GITHUB_ENV"
        job=${DSCHECK_JOB:-0}
        suffix=""
        if (( job > 0 )); then suffix+="-matrix$job"; fi
        if (( use > 1 )); then suffix+="-$use"; fi
        printf '%s\n' "job=$job" "use=$use" "suffix=$suffix" >> "$GITHUB_OUTPUT"

    - if: inputs.node-version != ''
      uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
      with:
        node-version: ${{ inputs.node-version }}
        package-manager-cache: false

    - if: inputs.cache == 'true'
      uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        path: ${{ inputs.working-directory }}/node_modules/.cache/dscheck
        key: dscheck-${{ runner.os }}-${{ github.job }}-matrix${{ steps.names.outputs.job }}-${{ github.run_id }}-${{ github.run_attempt }}-${{ steps.names.outputs.use }}
        # The newest that begins so. A later use in a job finds what the one before has saved, which has all of both.
        restore-keys: |
          dscheck-${{ runner.os }}-${{ github.job }}-matrix${{ steps.names.outputs.job }}-
          dscheck-${{ runner.os }}-${{ github.job }}-
          dscheck-${{ runner.os }}-

    - id: check
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      # Inputs are data: they come as variables, and no text of theirs becomes part of the script.
      env:
        DSCHECK_CONFIG: ${{ inputs.config }}
        DSCHECK_BASE: ${{ inputs.base }}
        DSCHECK_ARGUMENTS: ${{ inputs.arguments }}
        DSCHECK_VERSION: ${{ inputs.version }}
        DSCHECK_COMMAND: ${{ inputs.command }}
        DSCHECK_CACHE: ${{ inputs.cache }}
        DSCHECK_CATEGORY: ${{ inputs.category }}
        DSCHECK_DIRECTORY: ${{ inputs.working-directory }}
        DSCHECK_JOB: ${{ steps.names.outputs.job }}
      run: |
        if [[ -z "$DSCHECK_CATEGORY" && "$DSCHECK_JOB" -gt 0 ]]; then
          place="$DSCHECK_DIRECTORY/$DSCHECK_CONFIG"
          place="${place#./}"
          DSCHECK_CATEGORY="dscheck/ci/${place:+${place%/}/}matrix$DSCHECK_JOB"
        fi
        # An input may have several lines, but "read" stops at the end of the first.
        DSCHECK_COMMAND=${DSCHECK_COMMAND//[[:space:]]/ }
        DSCHECK_ARGUMENTS=${DSCHECK_ARGUMENTS//[[:space:]]/ }
        read -ra command <<< "$DSCHECK_COMMAND"
        if [[ -n "$DSCHECK_VERSION" ]]; then command=(npx --yes "dscheck@$DSCHECK_VERSION"); fi
        words=(ci)
        if [[ -n "$DSCHECK_CONFIG" ]]; then words+=(--config "$DSCHECK_CONFIG"); fi
        if [[ -n "$DSCHECK_BASE" ]]; then words+=(--base "$DSCHECK_BASE"); fi
        if [[ "$DSCHECK_CACHE" == true ]]; then words+=(--cache node_modules/.cache/dscheck)
        elif [[ " $DSCHECK_ARGUMENTS" != *" --cache"* ]]; then words+=(--no-cache); fi
        read -ra more <<< "$DSCHECK_ARGUMENTS"
        "${command[@]}" "${words[@]}" ${more[@]+"${more[@]}"}

    # Also after a failure: what did hold need not be checked again, and what is unfinished goes on in the next run.
    - if: ${{ !cancelled() && inputs.cache == 'true' && steps.check.outputs.reports != '' }}
      uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        path: ${{ inputs.working-directory }}/node_modules/.cache/dscheck
        key: dscheck-${{ runner.os }}-${{ github.job }}-matrix${{ steps.names.outputs.job }}-${{ github.run_id }}-${{ github.run_attempt }}-${{ steps.names.outputs.use }}

    # The uploads do not run in working-directory.
    - id: reports
      if: ${{ !cancelled() && steps.check.outputs.reports != '' }}
      shell: bash
      env:
        DSCHECK_DIRECTORY: ${{ inputs.working-directory }}
        DSCHECK_REPORTS: ${{ steps.check.outputs.reports }}
      run: |
        case "$DSCHECK_REPORTS" in
          /* | [A-Za-z]:/*) path="$DSCHECK_REPORTS" ;;
          *) path="$DSCHECK_DIRECTORY/${DSCHECK_REPORTS#./}" ;;
        esac
        echo "path=$path" >> "$GITHUB_OUTPUT"
        # The upload skips a directory such as .dscheck. Any other may be the project, whose .git must stay private.
        case "/$DSCHECK_REPORTS" in
          */.[!./]*) echo "hidden=true" >> "$GITHUB_OUTPUT" ;;
          *) echo "hidden=false" >> "$GITHUB_OUTPUT" ;;
        esac

    - if: ${{ !cancelled() && inputs.artifact != '' && steps.check.outputs.reports != '' }}
      uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
      with:
        name: ${{ inputs.artifact }}${{ inputs.artifact == 'dscheck-report' && steps.names.outputs.suffix || '' }}
        path: ${{ steps.reports.outputs.path }}
        include-hidden-files: ${{ steps.reports.outputs.hidden }}
        # A job that runs again has its own from before.
        overwrite: true

    # Code scanning closes alerts that are not in the next upload, so one that lacks checks would close real ones.
    - if: ${{ !cancelled() && inputs.upload-sarif == 'true' && steps.check.outputs.complete == 'false' }}
      shell: bash
      run: echo "::notice title=dscheck::Some checks did not finish, so code scanning keeps the findings of the last run."

    - if: ${{ !cancelled() && inputs.upload-sarif == 'true' && steps.check.outputs.verdict != '' && steps.check.outputs.verdict != 'not-run' && steps.check.outputs.complete != 'false' }}
      uses: github/codeql-action/upload-sarif@536ab0cf61cdc964bbc218ac93b5274e7c297b2c # v4.39.7
      with:
        sarif_file: ${{ steps.reports.outputs.path }}/results.sarif

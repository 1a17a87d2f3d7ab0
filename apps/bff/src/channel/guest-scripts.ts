import type { PlannedStep, ScriptName } from '@steward/contracts'
import { joinShellSources } from './shell-sources.ts'

/**
 * The script arrives on standard input, so it wraps its own text in a function: `start` saves that text for the detached
 * installation, and a script that was cut off on its way runs nothing.
 */
const joinGuestScript = (without?: RegExp): string => `script_text() {
  cat <<'STEWARD_SCRIPT'
${joinShellSources('guest-script', without)}STEWARD_SCRIPT
}
eval "$(script_text)"; exit
`

/** What the dispatcher runs in containers. */
export const wholeGuestScript = joinGuestScript()

// A VM gets only the part that a verb needs: before pve-http-server 5.2.1, a request may have 64 KiB in its encoded form.
export const guestScript = joinGuestScript(/-apps\b/)
export const applicationScript = joinGuestScript(/-(?:managers|count|access|attachments|inspect)\b/)

/** Plans, runs and logs only have the name of a script. Its text is inserted when the call is sent or exported. */
export const scriptText = (name: ScriptName): string =>
  ({ 'steward-updates.sh': guestScript, 'steward-applications.sh': applicationScript })[name]

export function withScriptText(step: PlannedStep): PlannedStep {
  const { act } = step
  if (act.kind !== 'pve' || !act.script) return step
  return { ...step, act: { ...act, parameters: { ...act.parameters, 'input-data': scriptText(act.script) } } }
}

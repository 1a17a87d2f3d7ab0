/** `waiting`, `login` and `unknown`: nothing has been typed yet. */
export type Phase = 'waiting' | 'login' | 'unknown' | 'typed' | 'running' | 'ended'

/** Anything else would reach the shell as a key, which could send or change the command. */
export const isTypable = (command: string): boolean => /^[ -~]+$/.test(command)

const isLoginPrompt = (line: string): boolean => /(?:login|password[^:]*):(?: |$)/i.test(line)
const isRootPrompt = (line: string): boolean => /^[^#]*# $/.test(line) && !isLoginPrompt(line)

/** Keys that were pressed while the command ran appear after the next prompt. A late echo of the command does not count. */
function isPromptWithKeys(line: string, command: string): boolean {
  const keys = /^\[?root@[^#]*# (.+)$/.exec(line)?.[1]
  return keys !== undefined && !command.startsWith(keys) && !keys.startsWith(command)
}

/** The phase once the terminal has gone quiet, with `line` before its cursor. Entering `typed` types the command. */
export function phaseAfterOutput(phase: Phase, line: string, command: string): Phase {
  if (phase === 'typed' || phase === 'ended') return phase
  if (phase === 'running') return isRootPrompt(line) || isPromptWithKeys(line, command) ? 'ended' : phase
  if (isRootPrompt(line)) return 'typed'
  if (isLoginPrompt(line)) return 'login'
  return line === '' ? phase : 'unknown'
}

/** A line that the user sends counts as the command, also if it was edited or pasted. */
export function phaseAfterInput(phase: Phase, input: string): Phase {
  if (phase !== 'typed' && phase !== 'ended') return phase
  if (input.includes('\r')) return 'running'
  return input === '\u0003' ? 'ended' : phase
}

import type { ProgramResult } from '../shell/programs.ts'
import { filePrograms } from './file-programs.ts'
import { expandGlob, listFiles, writeFile } from './files.ts'
import { toLines, type Programs, type Session } from './program.ts'
import { pveTools } from './pve-tools.ts'
import { runSshAccessScript } from './ssh-access-script.ts'
import { storagePrograms } from './storage-programs.ts'
import { parseLine, type Command, type CommandList } from './syntax.ts'
import { systemPrograms } from './system-programs.ts'
import { textPrograms } from './text-programs.ts'

const launchers: Programs = {
  'sh -c': ([line = ''], session) => runLine(session, line, session.input),
  async 'xargs -I{}'(words, session) {
    const all = { status: 0, output: '' }
    for (const line of toLines(session.input)) {
      const { status, output } = await runProgram(
        session,
        words.map((word) => word.replaceAll('{}', () => line)),
        '',
      )
      all.output += output
      if (status !== 0) all.status = 123
    }
    return all
  },
  'systemd-run -p': ([_property, ...words], { world, node }) => {
    // Nobody sees how a unit ends.
    runProgram({ world, node }, words, '').catch(() => undefined)
    return `Running as unit: run-u${world.seconds() % 1000}.service\n`
  },
}

const programs = new Map(
  Object.entries({
    ...filePrograms,
    ...textPrograms,
    ...systemPrograms,
    ...storagePrograms,
    ...pveTools,
    ...launchers,
  }),
)

export const programNames: readonly string[] = [...new Set([...programs.keys()].map((name) => name.replace(/ .*/, '')))]

const maxLoopOutput = 65_536
const wordParts = /'[^']*'|"[^"]*"|\\.|[^'"\\]+/g

/**
 * Runs a line with the syntax that Steward's commands use: quotes, `"$(…)"`, `*`, pipes, `&&`, `||`, `;`, `>`, `>>`,
 * `{ …; }`, `if` and `while`.
 */
export async function runLine(session: Session, line: string, input = ''): Promise<ProgramResult> {
  if (line.startsWith('#')) return { status: 0, output: '' }
  const installation = await runSshAccessScript(session, line)
  if (installation) return installation
  try {
    return await runList(session, parseLine(line), input)
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    return { status: 2, output: `bash: ${error.message}\n` }
  }
}

async function runList(session: Session, list: CommandList, input: string): Promise<ProgramResult> {
  let status = 0
  let output = ''
  for (const { after, pipeline } of list) {
    if ((after === '&&' && status !== 0) || (after === '||' && status === 0)) continue
    let piped = input
    for (const command of pipeline) {
      const result = await runCommand(session, command, piped)
      status = result.status
      // The output of a failed program stands for its standard error, which bypasses pipes.
      piped = status === 0 ? result.output : ''
      if (status !== 0) output += result.output
    }
    output += piped
  }
  return { status, output }
}

function splitAt(all: readonly string[], operators: readonly string[]): { after: string; part: string[] }[] {
  const parts = [{ after: '', part: [] as string[] }]
  for (const token of all) {
    if (operators.includes(token)) parts.push({ after: token, part: [] })
    else parts.at(-1)?.part.push(token)
  }
  return parts
}

async function runCommand(session: Session, command: Command, input: string): Promise<ProgramResult> {
  if (command.kind === 'simple') return runSimpleCommand(session, command.words, input)
  if (command.kind === 'group') return runList(session, command.body, input)
  let result = { status: 0, output: '' }
  while ((await runList(session, command.condition, input)).status === 0) {
    const { status, output } = await runList(session, command.body, input)
    result = { status, output: (result.output + output).slice(-maxLoopOutput) }
    if (command.kind === 'if') break
    // A loop that never ends must not block the simulator.
    await session.world.scheduler.sleep(0.1)
  }
  return result
}

async function runSimpleCommand(session: Session, command: readonly string[], input: string): Promise<ProgramResult> {
  const [call, redirection] = splitAt(command, ['>', '>>'])
  const expanded = await expand(session, call?.part ?? [])
  const words = expanded.slice(expanded.findIndex((word) => !/^\w+=/.test(word)))
  try {
    const result = await runProgram(session, words, input)
    if (!redirection || result.status !== 0) return result
    const [path = ''] = await expand(session, redirection.part)
    const before = redirection.after === '>>' ? (listFiles(session).get(path) ?? '') : ''
    await writeFile(session, path, before + result.output)
    return { status: 0, output: '' }
  } catch (error) {
    return { status: 1, output: `${words[0]}: ${(error instanceof Error ? error.message : String(error)).trim()}\n` }
  }
}

async function runProgram(session: Session, words: readonly string[], input: string): Promise<ProgramResult> {
  for (const length of [4, 3, 2, 1]) {
    const result = await programs.get(words.slice(0, length).join(' '))?.(words.slice(length), { ...session, input })
    if (result !== undefined) return typeof result === 'string' ? { status: 0, output: result } : result
  }
  const name = words.slice(0, programNames.includes(words[0] ?? '') ? 2 : 1).join(' ')
  return { status: 127, output: `${name}: command not found\n` }
}

async function expand(session: Session, raw: readonly string[]): Promise<string[]> {
  const words: string[] = []
  for (const token of raw) {
    let word = ''
    for (const part of token.match(wordParts) ?? []) {
      const inner = /^"\$\((.*)\)"$/.exec(part)?.[1]
      const required = /^"\$\{(\w+):\?\}"$/.exec(part)?.[1]
      // This shell has no variables.
      if (required !== undefined) throw new SyntaxError(`${required}: parameter null or not set`)
      if (inner !== undefined) word += (await runLine(session, inner)).output.trimEnd()
      else word += /^['"]/.test(part) ? part.slice(1, -1) : part.replace(/^\\/, '')
    }
    words.push(...(word === token && word.includes('*') ? expandGlob(session, word) : [word]))
  }
  return words
}

import { stripVTControlCharacters } from 'node:util'
import { programNames, runLine } from '../terminal/run-line.ts'
import { runEditor } from './editor.ts'
import type { ShellHost } from './shell-hosts.ts'

export type Shell = { type(text: string): void; resize(columns: number, rows: number): void }
type Output = { write(text: string): void; close(): void }

const csi = '\u001b['
const clear = `${csi}2J${csi}H`
const longestLine = 262_144
// oxlint-disable-next-line no-control-regex -- the sequence of a special key begins with ESC
const keys = /\u001b[[O][\d;]*[A-Z~]|./gsu

/** The only script that this shell knows: the one with which a restore test lists the processes. */
const processLoop = /^\/bin\/sh -c 'for p in \/proc\/.*\/comm /

/** The 8 basic colours, and a gradient in true colour. */
const colours = [
  Array.from({ length: 8 }, (_, index) => `${csi}4${index}m   `).join(''),
  Array.from({ length: 24 }, (_, index) => `${csi}48;2;${index * 10};120;${240 - index * 10}m `).join(''),
]
  .map((line) => `${line}${csi}0m`)
  .join('\n')

/** A line editor with history and completion. In a guest it has a few commands that change nothing. */
export function startShell(machine: ShellHost, output: Output): Shell {
  const prompt = `${csi}1;32mroot@${machine.name}${csi}0m:${csi}1;34m~${csi}0m# `
  const history: string[] = []
  const { push, readKey } = createKeyQueue()
  let size = { rows: 20, columns: 80 }
  const commands = new Map(machine.commands)
    .set('colors', () => colours)
    .set('stty size', () => `${size.rows} ${size.columns}`)
  const names = [
    ...new Set([...commands.keys(), ...(machine.session ? programNames : []), 'clear', 'echo', 'exit', 'help']),
  ].toSorted()
  const write = (text: string) => output.write(text)
  const edit = (text: string, save: (text: string) => Promise<void>) =>
    runEditor({ text, save, write, readKey, rows: () => size.rows })

  async function answer(command: string): Promise<string> {
    const [name = '', ...args] = command.split(/\s+/)
    if (name === 'help') return `Commands: ${names.join(', ')}`
    if (machine.session && !commands.has(command)) {
      const [, line = command, end] = /^(.*) <<'(\w+)'$/.exec(command) ?? []
      const input = end === undefined ? '' : await readHereDocument(end)
      return (await runLine({ ...machine.session, edit, receive }, line, input)).output.replace(/\n$/, '')
    }
    if (name === 'echo') return args.join(' ')
    if (machine.processes && processLoop.test(command))
      return [...[...machine.processes].map(([pid, comm]) => `@@ /proc/${pid} ${comm}`), '@@ END'].join('\n')
    return (commands.get(command) ?? commands.get(name))?.() ?? `${name}: command not found`
  }

  async function readLine(label: string, echoes = true): Promise<string> {
    let line = ''
    let place = history.length
    const show = (text: string, before = '') => {
      const wrapped =
        before === '' ? Math.floor((stripVTControlCharacters(label).length + line.length - 1) / size.columns) : 0
      line = text
      if (echoes) write(`${before}${wrapped > 0 ? `${csi}${wrapped}A` : ''}\r${csi}J${label}${line}`)
    }
    const recall = (step: number) => {
      place = Math.max(0, Math.min(history.length, place + step))
      show(history[place] ?? '')
    }
    const special = new Map<string, () => void>([
      ['\t', () => show(names.find((name) => line !== '' && name.startsWith(line)) ?? line)],
      ['\u007f', () => show(line.replace(/.$/u, ''))],
      ['\u0003', () => show('', '^C\r\n')],
      ['\u0004', () => line === '' && output.close()],
      ['\u000c', () => show(line, clear)],
      ['\u0015', () => show('')],
      [`${csi}A`, () => recall(-1)],
      [`${csi}B`, () => recall(1)],
    ])
    write(label)
    for (let key = await readKey(); key !== '\r'; key = await readKey()) {
      special.get(key)?.()
      if (/\p{Cc}/u.test(key) || line.length >= longestLine) continue
      line += key
      if (echoes) write(key)
    }
    write('\r\n')
    return line.trim()
  }

  async function readHereDocument(end: string): Promise<string> {
    let text = ''
    for (let line = await readLine('> '); line !== end; line = await readLine('> '))
      if (text.length < longestLine) text += `${line}\n`
    return text
  }

  async function receive(notice: string, end: string): Promise<string> {
    write(`${notice}\r\n`)
    const lines: string[] = []
    let line = ''
    for (let count = 0; count < longestLine; count += 1) {
      const key = await readKey()
      if (key === '\u0003' || (key === '\r' && line === end)) break
      if (key === '\r') lines.push(line)
      line = key === '\r' ? '' : line + key
    }
    return lines.join('\n')
  }

  async function serve(): Promise<void> {
    while (machine.password !== undefined) {
      const user = await readLine(`${machine.name} login: `)
      if ((await readLine('Password: ', false)) === machine.password && user === 'root') break
      write('\r\nLogin incorrect\r\n')
    }
    write(`This shell is simulated. Try ${csi}1mhelp${csi}0m.\r\n`)
    for (let command = await readLine(prompt); command !== 'exit'; command = await readLine(prompt)) {
      if (command === '') continue
      history.push(command)
      const text = command === 'clear' ? null : await answer(command)
      if (text !== '') write(text === null ? clear : `${text}\n`.replaceAll('\n', '\r\n'))
    }
    output.close()
  }

  serve().catch(() => output.close())
  return {
    type: (text) => push(text.match(keys) ?? []),
    resize(columns, rows) {
      size = { rows, columns }
    },
  }
}

/** Keys that are typed while a command runs wait for the next program that reads. */
function createKeyQueue(): { push: (typed: readonly string[]) => void; readKey: () => Promise<string> } {
  const waiting: string[] = []
  let arrival = Promise.withResolvers<void>()
  return {
    push(typed) {
      for (const key of typed) waiting.push(key)
      arrival.resolve()
      arrival = Promise.withResolvers()
    },
    async readKey() {
      while (waiting.length === 0) await arrival.promise
      return waiting.shift() ?? ''
    },
  }
}

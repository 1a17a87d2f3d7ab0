import type { ShellHost } from './shell-hosts.ts'

export type Shell = { type(text: string): void; resize(columns: number, rows: number): void }
type Output = { write(text: string): void; close(): void }

const csi = '\u001b['
const clear = `${csi}2J${csi}H`
const longestLine = 4096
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

/** A line editor with history and completion, and a few commands that change nothing. */
export function startShell(machine: ShellHost, output: Output): Shell {
  const prompt = `${csi}1;32mroot@${machine.name}${csi}0m:${csi}1;34m~${csi}0m# `
  const history: string[] = []
  let place = 0
  let line = ''
  let size = '20 80'
  const commands = new Map(machine.commands).set('colors', () => colours).set('stty size', () => size)
  const names = [...commands.keys(), 'clear', 'echo', 'exit', 'help'].toSorted()

  function answer(command: string): string {
    const [name = '', ...words] = command.split(/\s+/)
    if (name === 'help') return `Commands: ${names.join(', ')}`
    if (name === 'echo') return words.join(' ')
    if (machine.processes && processLoop.test(command))
      return [...[...machine.processes].map(([pid, comm]) => `@@ /proc/${pid} ${comm}`), '@@ END'].join('\n')
    return (commands.get(command) ?? commands.get(name))?.() ?? `${name}: command not found`
  }

  function run(): void {
    const command = line.trim()
    line = ''
    if (command !== '') history.push(command)
    place = history.length
    if (command === 'exit') return output.close()
    if (command === 'clear') return output.write(clear + prompt)
    output.write(`\n${command === '' ? '' : `${answer(command)}\n`}${prompt}`.replaceAll('\n', '\r\n'))
  }

  function show(text: string, before = ''): void {
    line = text
    output.write(`${before}\r${csi}K${prompt}${line}`)
  }

  function recall(step: number): void {
    place = Math.max(0, Math.min(history.length, place + step))
    show(history[place] ?? '')
  }

  const special = new Map<string, () => void>([
    ['\r', run],
    ['\t', () => show(names.find((name) => line !== '' && name.startsWith(line)) ?? line)],
    ['\u007f', () => show(line.replace(/.$/u, ''))],
    ['\u0003', () => show('', '^C\r\n')],
    ['\u0004', () => line === '' && output.close()],
    ['\u000c', () => show(line, clear)],
    ['\u0015', () => show('')],
    [`${csi}A`, () => recall(-1)],
    [`${csi}B`, () => recall(1)],
  ])

  output.write(`This shell is simulated. Type ${csi}1mhelp${csi}0m for its commands.\r\n\r\n${prompt}`)
  return {
    type(text) {
      for (const key of text.match(keys) ?? []) {
        special.get(key)?.()
        if (/\p{Cc}/u.test(key) || line.length >= longestLine) continue
        line += key
        output.write(key)
      }
    },
    resize(columns, rows) {
      size = `${rows} ${columns}`
    },
  }
}

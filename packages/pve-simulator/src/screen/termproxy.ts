import type { WebSocket } from 'ws'
import type { Terminal } from './shell-hosts.ts'
import { type Shell, startShell } from './small-shell.ts'

type Served = Terminal & { ticket: string; isOn: () => boolean }

/** The server's side of PVE's termproxy; see docs/dev/pve-behaviour.md §15.1. */
export function serveTerminal(socket: WebSocket, { user, ticket, machine, refusal, isOn }: Served): void {
  // One character per byte, because lengths count bytes, and messages need not end with a websocket frame.
  let received = ''
  let shell: Shell | null = null
  const write = (text: string) => socket.send(Buffer.from(text))
  const close = () => socket.close()

  function logIn(): void {
    const end = received.indexOf('\n')
    if (end < 0) return
    if (received.slice(0, end) !== `${user}:${ticket}`) return close()
    received = received.slice(end + 1)
    write(refusal === undefined ? 'OK' : `OK${refusal}\r\n`)
    if (refusal === undefined) shell = startShell(machine, { write, close })
    else close()
  }

  /** Handles the first message and returns its length, or 0 if it is incomplete. */
  function handle(running: Shell): number {
    const [resize, columns, rows] = /^1:(\d+):(\d+):/.exec(received) ?? []
    if (resize !== undefined) {
      running.resize(Number(columns), Number(rows))
      return resize.length
    }
    const [head, length] = /^0:(\d+):/.exec(received) ?? []
    if (head === undefined) return /^([01][\d:]{0,20})?$/.test(received) ? 0 : 1
    const end = head.length + Number(length)
    if (received.length < end) return 0
    running.type(Buffer.from(received.slice(head.length, end), 'latin1').toString())
    return end
  }

  socket.on('message', (data) => {
    if (!Buffer.isBuffer(data)) return
    received += data.toString('latin1')
    if (!shell) logIn()
    const running = shell
    if (running) for (let used = handle(running); used > 0; used = handle(running)) received = received.slice(used)
  })
  const watch = setInterval(() => shell && !isOn() && close(), 500).unref()
  socket.on('close', () => clearInterval(watch))
  socket.on('error', close)
}

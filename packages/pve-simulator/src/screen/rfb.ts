import { randomBytes } from 'node:crypto'
import type { WebSocket } from 'ws'
import { glyphColumnsOf } from './font.ts'
import type { ConsoleScreen } from './waiting-consoles.ts'

/** A character takes 6 by 10 pixels, each drawn as 2 by 2. */
const sign = { width: 12, height: 20 }
const size = { columns: 54, rows: 18 }
const width = size.columns * sign.width
const height = size.rows * sign.height
const light = 0xd0

/** The length of a client's messages by their first byte (RFC 6143 7.5); null if the message contains its length. */
const lengths: Readonly<Record<number, number | null>> = { 0: 20, 2: null, 3: 10, 4: 8, 5: 6, 6: null }

const enter = 0xff0d
const backspace = 0xff08

/**
 * A screen that answers as QEMU's VNC server does (RFC 6143): a login prompt that shows the typed text. Any password is
 * accepted, because the websocket has already checked the ticket.
 */
export function serveVncScreen(socket: WebSocket, { name, iso, bootError, isOn }: ConsoleScreen): void {
  const prompt = bootError ? '' : iso === undefined ? `${name} login: ` : 'boot: '
  const lines = [
    'SIMULATED SCREEN',
    ...(iso === undefined ? [] : ['Installer', iso.slice(0, size.columns)]),
    '',
    ...(bootError ?? []),
    prompt,
  ]
  let received = Buffer.alloc(0)
  let stage: 'version' | 'security' | 'response' | 'start' | 'running' = 'version'
  let isWaiting = false
  let isChanged = true

  const send = (...parts: Buffer[]) => socket.send(Buffer.concat(parts))

  function draw() {
    if (!isWaiting || !isChanged) return
    isWaiting = false
    isChanged = false
    const head = Buffer.alloc(16)
    head.writeUInt16BE(1, 2)
    head.writeUInt16BE(width, 8)
    head.writeUInt16BE(height, 10)
    send(head, picture(lines))
  }

  function type(key: number) {
    const last = lines.length - 1
    if (key === enter) lines.push('', prompt)
    else if (key === backspace)
      lines[last] = (lines[last] ?? '').slice(0, Math.max(prompt.length, (lines[last] ?? '').length - 1))
    else if (key >= 0x20 && key < 0x7f) lines[last] = `${lines[last]}${String.fromCharCode(key)}`
    else return
    isChanged = true
    draw()
  }

  /** Processes the first message; false if it is not complete yet. */
  function next(): boolean {
    const take = (bytes: number): Buffer | null => {
      if (received.length < bytes) return null
      const part = received.subarray(0, bytes)
      received = received.subarray(bytes)
      return part
    }
    if (stage === 'version') {
      if (!take(12)) return false
      stage = 'security'
      send(Buffer.from([1, 2]))
    } else if (stage === 'security') {
      if (!take(1)) return false
      stage = 'response'
      send(randomBytes(16))
    } else if (stage === 'response') {
      if (!take(16)) return false
      stage = 'start'
      send(Buffer.alloc(4))
    } else if (stage === 'start') {
      if (!take(1)) return false
      stage = 'running'
      send(greeting(name))
    } else {
      const length = lengthOf(received)
      const message = length === null ? null : take(length)
      if (!message) return false
      if (message[0] === 4 && message[1] === 1) type(message.readUInt32BE(4))
      if (message[0] === 3) {
        isWaiting = true
        // The client requests a full screen update.
        if (message[1] === 0) isChanged = true
        draw()
      }
    }
    return true
  }

  const watch = setInterval(() => {
    if (!isOn()) socket.close()
  }, 500)
  watch.unref()
  socket.on('close', () => clearInterval(watch))
  socket.on('message', (data: Buffer) => {
    received = Buffer.concat([received, data])
    while (next());
  })
  send(Buffer.from('RFB 003.008\n'))
}

function lengthOf(message: Buffer): number | null {
  const fixed = lengths[message[0] ?? -1]
  if (fixed === undefined) return message.length === 0 ? null : 1
  if (fixed !== null) return fixed
  if (message[0] === 2) return message.length < 4 ? null : 4 + 4 * message.readUInt16BE(2)
  return message.length < 8 ? null : 8 + message.readUInt32BE(4)
}

/** The VNC ServerInit message: the screen size, 32 bits per pixel (8 each for red, green and blue), and the name. */
function greeting(name: string): Buffer {
  const head = Buffer.alloc(24)
  head.writeUInt16BE(width, 0)
  head.writeUInt16BE(height, 2)
  head.set([32, 24, 0, 1, 0, 255, 0, 255, 0, 255, 16, 8, 0], 4)
  const text = Buffer.from(name)
  head.writeUInt32BE(text.length, 20)
  return Buffer.concat([head, text])
}

function picture(lines: readonly string[]): Buffer {
  const dots = Buffer.alloc(width * height * 4)
  for (const [row, line] of lines.slice(-size.rows).entries())
    for (const [column, character] of line.slice(0, size.columns).split('').entries())
      drawSign(dots, character, { left: column * sign.width, top: row * sign.height + 4 })
  return dots
}

function drawSign(dots: Buffer, character: string, { left, top }: { left: number; top: number }) {
  for (const [x, bits] of glyphColumnsOf(character).entries())
    for (let y = 0; y < 14; y += 1) {
      if (((bits >> Math.floor(y / 2)) & 1) === 0) continue
      const at = ((top + y) * width + left + x * 2) * 4
      dots.fill(light, at, at + 8)
    }
}

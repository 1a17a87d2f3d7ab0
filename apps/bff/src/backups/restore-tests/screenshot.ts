import { createCipheriv } from 'node:crypto'
import type { PveApi } from '@steward/pve-client'
import type { GuestLocation } from '@steward/runbooks'
import { ConsoleFailed, useConsole, type ConsoleStream } from './console-stream.ts'

export type Frame = { width: number; height: number; rgb: Buffer }

const maxPixels = 3840 * 2160
const bytesPerPixel = 4

/** A picture of a VM's screen as PNG. PVE's API has no call for that, so one frame is read over VNC (RFC 6143). */
export async function takeScreenshot(api: PveApi, guest: GuestLocation): Promise<Buffer> {
  const { via, data } = await api.call('qemuConsole', { node: guest.node, vmid: guest.vmid, websocket: true })
  const maxBytes = 2 * maxPixels * bytesPerPixel
  const { width, height, rgb } = await useConsole({ api, guest, offer: { via, ...data }, maxBytes }, async (stream) => {
    await signIn(stream, data.password ?? data.ticket)
    return readFrame(stream)
  })
  // Loaded on demand, because it would otherwise stay in memory for a few pictures a month.
  const { encode } = await import('fast-png')
  return Buffer.from(encode({ width, height, data: rgb, channels: 3 }))
}

const security = { none: 1, password: 2 }

async function signIn(stream: ConsoleStream, password: string): Promise<void> {
  await stream.read(12)
  stream.write('RFB 003.008\n')
  const offered = await stream.read((await stream.read(1)).readUInt8())
  const chosen = [security.password, security.none].find((type) => offered.includes(type))
  if (chosen === undefined) throw new ConsoleFailed('the console offers no known way to sign in')
  stream.write(Buffer.from([chosen]))
  if (chosen === security.password) stream.write(encryptChallenge(await stream.read(16), password))
  if ((await stream.read(4)).readUInt32BE() !== 0) throw new ConsoleFailed('the console has refused the password')
}

const reverseBits = (byte: number): number =>
  Number.parseInt(byte.toString(2).padStart(8, '0').split('').toReversed().join(''), 2)

/** VNC uses DES, which OpenSSL only has as triple DES. With three equal keys, that is the same. */
function encryptChallenge(challenge: Buffer, password: string): Buffer {
  const key = Buffer.alloc(8)
  key.write(password, 'latin1')
  const reversed = key.map(reverseBits)
  const cipher = createCipheriv('des-ede3-ecb', Buffer.concat([reversed, reversed, reversed]), null).setAutoPadding(
    false,
  )
  return Buffer.concat([cipher.update(challenge), cipher.final()])
}

/** 32 bits per pixel, little-endian, with blue in the first byte. */
const setPixelFormat = Buffer.from([0, 0, 0, 0, 32, 24, 0, 1, 0, 255, 0, 255, 0, 255, 16, 8, 0, 0, 0, 0])
/** Raw pixels, and notice of a new screen size: QEMU learns the real size only once a client is connected. */
const desktopSize = -223
const setEncodings = Buffer.from([2, 0, 0, 2, 0, 0, 0, 0, 0xff, 0xff, 0xff, 0x21])

function emptyFrame(width: number, height: number): Frame {
  if (width * height === 0 || width * height > maxPixels) throw new ConsoleFailed('the screen has an unusable size')
  return { width, height, rgb: Buffer.alloc(width * height * 3) }
}

export async function readFrame(stream: Pick<ConsoleStream, 'read' | 'write'>): Promise<Frame> {
  // The flag keeps other clients connected.
  stream.write(Buffer.from([1]))
  const init = await stream.read(24)
  await stream.read(init.readUInt32BE(20))
  stream.write(Buffer.concat([setPixelFormat, setEncodings]))
  let frame = emptyFrame(init.readUInt16BE(0), init.readUInt16BE(2))
  for (;;) {
    const request = Buffer.from([3, 0, 0, 0, 0, 0, 0, 0, 0, 0])
    request.writeUInt16BE(frame.width, 6)
    request.writeUInt16BE(frame.height, 8)
    stream.write(request)
    const resized = await readUpdate(stream, frame)
    if (!resized) return frame
    frame = resized
  }
}

/** Draws the next update into the frame. Returns a new, empty frame if the screen's size has changed. */
async function readUpdate(stream: Pick<ConsoleStream, 'read'>, first: Frame): Promise<Frame | null> {
  const bell = 2
  let type = bell
  while (type === bell) type = (await stream.read(1)).readUInt8()
  if (type !== 0) throw new ConsoleFailed('the console has sent an unexpected message')
  let frame = first
  for (let left = (await stream.read(3)).readUInt16BE(1); left > 0; left -= 1) {
    const head = await stream.read(12)
    const [x = 0, y = 0, width = 0, height = 0] = [0, 2, 4, 6].map((at) => head.readUInt16BE(at))
    const encoding = head.readInt32BE(8)
    if (encoding === desktopSize) {
      frame = emptyFrame(width, height)
      continue
    }
    if (encoding !== 0 || x + width > frame.width || y + height > frame.height)
      throw new ConsoleFailed('the console has sent an unexpected rectangle')
    const pixels = await stream.read(width * height * bytesPerPixel)
    for (let index = 0; index < width * height; index += 1) {
      const to = ((y + Math.floor(index / width)) * frame.width + x + (index % width)) * 3
      frame.rgb.writeUIntBE(pixels.readUIntLE(index * bytesPerPixel, 3), to, 3)
    }
  }
  return frame === first ? null : frame
}

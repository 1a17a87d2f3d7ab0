import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import type { Server } from 'node:net'

const isTaken = (error: unknown) => error instanceof Error && 'code' in error && error.code === 'EADDRINUSE'

/**
 * Reserves a port that stays this process's even while it is closed, as it is while a node is off. It is below the
 * ephemeral range, and a UDP socket marks it as taken for other simulators.
 */
async function reservePort(): Promise<number> {
  for (;;) {
    const port = 20_000 + Math.floor(Math.random() * 12_000)
    const marker = createSocket('udp4').unref()
    try {
      // The marker uses a different number, because a server with HTTP/3 needs the same UDP port for itself.
      await once(marker.bind(port + 20_000, '127.0.0.1'), 'listening')
      return port
    } catch (error) {
      marker.close()
      if (!isTaken(error)) throw error
    }
  }
}

/** Listens on this port, or on a free one if it is 0. */
export async function listen(server: Server, port: number): Promise<number> {
  for (;;) {
    const tried = port === 0 ? await reservePort() : port
    try {
      await once(server.listen(tried, '127.0.0.1'), 'listening')
      return tried
    } catch (error) {
      if (port !== 0 || !isTaken(error)) throw error
    }
  }
}

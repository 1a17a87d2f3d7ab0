import { createInterface } from 'node:readline'
import type { Duplex } from 'node:stream'
import type { Simulator } from '../simulator.ts'

/**
 * Serves a connection that was upgraded at `/clock`. Tests step a held clock hundreds of thousands of times, for which
 * HTTP costs too much. Each line is a number of seconds to advance, or `busy`; the answer is whether work is in progress.
 */
export async function serveClockChannel(simulator: Simulator, socket: Duplex): Promise<void> {
  socket.write('HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: clock\r\n\r\n')
  for await (const line of createInterface({ input: socket })) {
    if (line !== 'busy') await simulator.world.scheduler.advance(Number(line))
    await simulator.settled()
    socket.write(`${simulator.isBusy()}\n`)
  }
}

import { once } from 'node:events'
import { request } from 'node:http'
import type { Socket } from 'node:net'
import { createInterface } from 'node:readline'
import { untrackedAgent } from './io.ts'

/** Advances a simulator's clock by these seconds, or only asks. Returns whether the simulator is busy afterwards. */
export type ClockChannel = (seconds: number | 'busy') => Promise<boolean>

const channels = new Map<string, Promise<ClockChannel>>()

/** One connection serves all worlds of a simulator's process. It does not count as work. */
export function clockChannelOf(control: string): Promise<ClockChannel> {
  const channel = channels.get(control) ?? connect(control)
  channels.set(control, channel)
  return channel
}

async function connect(control: string): Promise<ClockChannel> {
  const headers = { connection: 'upgrade', upgrade: 'clock' }
  const socket: Socket = (
    await once(request(`${control}/clock`, { agent: untrackedAgent, headers }).end(), 'upgrade')
  )[1]
  const waiting: PromiseWithResolvers<boolean>[] = []
  const fail = () => waiting.shift()?.reject(new Error(`the simulator at ${control} has closed its clock channel`))
  createInterface({ input: socket })
    .on('line', (line) => waiting.shift()?.resolve(line === 'true'))
    .on('error', fail)
    .on('close', () => {
      while (waiting.length > 0) fail()
    })
  return (seconds) => {
    const answer = Promise.withResolvers<boolean>()
    waiting.push(answer)
    socket.write(`${seconds}\n`, (error) => error && fail())
    return answer.promise
  }
}

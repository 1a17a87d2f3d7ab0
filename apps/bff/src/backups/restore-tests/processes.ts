import { stripVTControlCharacters } from 'node:util'
import type { PveApi } from '@steward/pve-client'
import type { GuestLocation, ProcessNow } from '@steward/runbooks'
import { useConsole } from './console-stream.ts'

/** POSIX sh, because many containers have no `ps`. The terminal echoes the command, so the end mark is split in it. */
const command = String.raw`/bin/sh -c 'for p in /proc/[0-9]*; do read -r c < $p/comm && echo "@@ $p $c"; done 2>/dev/null; echo @@ "END"'`
/** What is typed before the shell is ready may be discarded. */
const repeatMs = 2000

/** Parses the command's output; null until it is complete. The container may print anything. */
export function parseProcesses(output: string): ProcessNow[] | null {
  const lines = stripVTControlCharacters(output).split(/[\r\n]+/)
  const end = lines.indexOf('@@ END')
  if (end < 0) return null
  return lines.slice(0, end).flatMap((line) => {
    const [, pid, name] = /^@@ \/proc\/(\d{1,9}) ([ -~]{1,15})$/.exec(line) ?? []
    return name === undefined ? [] : [{ pid: Number(pid), name }]
  })
}

/** Lists the processes of a container whose console is a shell (docs/dev/pve-behaviour.md §15.1). */
export async function listProcesses(api: PveApi, guest: GuestLocation): Promise<ProcessNow[]> {
  const { via, data } = await api.call('lxcTerminal', { node: guest.node, vmid: guest.vmid })
  return useConsole({ api, guest, offer: { via, ...data }, maxBytes: 512 * 1024 }, async (stream) => {
    stream.write(`${data.user}:${data.ticket}\n`)
    await stream.read('OK'.length)
    const type = () => stream.write(`0:${command.length + 1}:${command}\r`)
    const timer = setInterval(type, repeatMs)
    try {
      type()
      for (let output = ''; ;) {
        const chunk = (await stream.readSome()).toString('latin1')
        output += chunk
        const processes = chunk.includes('\n') ? parseProcesses(output) : null
        if (processes) return processes
      }
    } finally {
      clearInterval(timer)
    }
  })
}

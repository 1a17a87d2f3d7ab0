import { execFile } from 'node:child_process'
import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect } from 'node:tls'
import type { ExportForm } from '@steward/contracts'
import { createApi, createTransport, signIn } from '@steward/pve-client'
import { systemClock } from '../../../runtime/clock.ts'
import { params, type RunWorld } from './world.ts'

/** Writes exported plans to files and runs them against the simulated PVE, with a token and its certificate. */
export type Exports = {
  folder: string
  write: (form: ExportForm, runbook: string, input: unknown) => Promise<string>
  run: (command: string, file: string, more?: Record<string, string>) => Promise<Ran>
}
type Ran = { status: number; stdout: string; stderr: string }

export async function openExports(world: RunWorld): Promise<Exports> {
  const folder = mkdtempSync(join(tmpdir(), 'steward-export-'))
  const { nodes } = world.simulator
  const [first] = nodes
  if (!first) throw new Error('no node')
  const transport = createTransport({ endpoints: nodes, now: () => systemClock.now() })
  const ticket = await signIn(transport, { username: 'root', realm: 'pam', password: 'steward-demo' })
  if (ticket.kind !== 'ticket') throw new Error('root has a second factor')
  const made = await createApi(transport, ticket.auth).call('tokenCreate', {
    userid: 'root@pam',
    tokenid: 'script',
    privsep: false,
  })
  await transport.close()
  writeFileSync(join(folder, 'ca.pem'), await certificateOf(first.port))
  writeFileSync(join(folder, 'ansible.cfg'), '[defaults]\ninternal_poll_interval = 0.05\n')
  const env = {
    PATH: `${folder}:${process.env['PATH'] ?? ''}`,
    HOME: folder,
    // By default, Ansible looks for a task's result every millisecond.
    ANSIBLE_CONFIG: join(folder, 'ansible.cfg'),
    PVE_URL: `https://127.0.0.1:${first.port}`,
    PVE_TOKEN: `root@pam!script=${made.data.value}`,
    PVE_CA: join(folder, 'ca.pem'),
  }
  return {
    folder,
    async write(form, runbook, input) {
      const { text } = await world.root.call('exportRun', { params, body: { form, runbook, input } })
      if (text === null) throw new Error(`${form} has no words for it`)
      const file = join(folder, `plan-${form}`)
      writeFileSync(file, text)
      return file
    },
    run: (command, file, more = {}) =>
      new Promise((resolve) => {
        const child = execFile(command, [file], { env: { ...env, ...more } }, (_, stdout, stderr) =>
          resolve({ status: child.exitCode ?? -1, stdout, stderr }),
        )
      }),
  }
}

const certificateOf = (port: number) =>
  new Promise<string>((resolve, reject) => {
    const socket = connect({ port, host: '127.0.0.1', rejectUnauthorized: false }, () => {
      const { raw } = socket.getPeerCertificate()
      socket.destroy()
      resolve(`-----BEGIN CERTIFICATE-----\n${raw.toString('base64')}\n-----END CERTIFICATE-----\n`)
    })
    socket.once('error', reject)
  })

import { toAscii } from '@steward/pve-format'
import * as z from 'zod'
import type { UnconnectedPve } from '../acts.ts'
import { certificate, connectedNode, moreNodes, number, secret, text, toggle } from '../form/fields.ts'
import { say } from '../say.ts'

/** The host and port of a pasted URL or of `host:port`; null for a plain host. */
export function splitNodeUrl(pasted: string): { address: string; port?: string } | null {
  const url = toAscii(pasted).trim()
  const [, ipv6, address = ipv6, port] =
    /^(?:https?:\/\/)?(?:\[([\da-f:.]+)\]|([\w.-]+))(?::(\d{1,5}))?(?:[/?#].*)?$/i.exec(url) ?? []
  return address === undefined || address === url ? null : { address, ...(port !== undefined && { port }) }
}

export const JoinSchema = z.object({
  connection: connectedNode().optional(),
  address: text({
    min: 1,
    max: 253,
    pattern: /^[A-Za-z0-9:][A-Za-z0-9.:-]*$/,
    label: 'join.address',
    help: 'join.address-why',
    expand: splitNodeUrl,
    rule: say('join.address-rule'),
  }),
  port: number({ min: 1, max: 65_535, label: 'join.port', advanced: true }).default(8006),
  fingerprint: certificate({ label: 'join.fingerprint' }),
  password: secret({ label: 'join.password', help: 'join.password-why' }),
  bring: toggle({ label: 'join.bring' }).default(false),
  others: moreNodes({ label: 'join.others', help: 'join.others-why' }).default([]),
  clusterPassword: secret({ label: 'join.cluster-password', help: 'join.cluster-password-why' }),
})

export type JoinInput = z.infer<typeof JoinSchema>

export const joiningNodeTarget = ({ address, port, fingerprint, password, connection }: JoinInput): UnconnectedPve => ({
  address,
  port,
  fingerprint,
  user: 'root@pam',
  password,
  ...(connection !== undefined && { connection }),
})

/** Parses a line of the form's list of further nodes: address, port and fingerprint. */
export function parseNodeLine(line: string): Pick<JoinInput, 'address' | 'port' | 'fingerprint'> {
  const [address = '', port = '', fingerprint = ''] = line.split(' ')
  return { address, port: Number(port), fingerprint }
}

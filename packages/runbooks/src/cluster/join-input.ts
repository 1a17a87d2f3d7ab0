import * as z from 'zod'
import type { UnconnectedPve } from '../acts.ts'
import { certificate, moreNodes, number, secret, text, toggle } from '../form/fields.ts'
import { say } from '../say.ts'

export const JoinSchema = z.object({
  address: text({
    min: 1,
    max: 253,
    pattern: /^[A-Za-z0-9:][A-Za-z0-9.:-]*$/,
    label: 'join.address',
    help: 'join.address-why',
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

export const joiningNodeTarget = ({ address, port, fingerprint, password }: JoinInput): UnconnectedPve => ({
  address,
  port,
  fingerprint,
  user: 'root@pam',
  password,
})

/** Parses a line of the form's list of further nodes: address, port and fingerprint. */
export function parseNodeLine(line: string): Pick<JoinInput, 'address' | 'port' | 'fingerprint'> {
  const [address = '', port = '', fingerprint = ''] = line.split(' ')
  return { address, port: Number(port), fingerprint }
}

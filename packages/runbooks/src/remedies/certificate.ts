import * as z from 'zod'
import { pveAct } from '../acts.ts'
import { onNodes } from '../channel/manual-step.ts'
import { block, defineRunbook, listChecks, noImpact } from '../define-runbook.ts'
import { nodeAclPath } from '../permissions.ts'
import type { PveReader } from '../pve-reader.ts'
import { nodeName } from '../shared/node/node-off.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'
import { touched } from '../touched.ts'

const Input = z.object({ node: nodeName, file: z.enum(['pve-ssl.pem', 'pveproxy-ssl.pem']) })
type Input = z.infer<typeof Input>
type Readings = { expiresAt: number | null; usesAcme: boolean; quorate: boolean | null }

/** Renews a node's certificate: through the API if it comes from ACME, and otherwise as a manual step. */
export const certificateRenew = defineRunbook<Input, Readings>({
  id: 'certificate-renew',
  changes: ['certificates'],
  input: Input,
  read: async ({ node, file }, pve) => ({
    expiresAt: await readExpiry({ node, file }, pve),
    usesAcme: Object.entries(await pve.get('/nodes/{node}/config', { node })).some(
      ([key, line]) => /^acmedomain\d$/.test(key) || (key === 'acme' && String(line).includes('domains=')),
    ),
    quorate: await pve.cluster.quorate(node),
  }),
  title: ({ node }) => say('renew.title', { node }),
  checks: (input, readings) =>
    listChecks(quorateCheck(readings), readings.expiresAt === null && block('file', say('renew.missing', input))),
  steps(input, { expiresAt, usesAcme }) {
    const isRenewed = async (pve: PveReader) => ((await readExpiry(input, pve)) ?? 0) > (expiresAt ?? 0)
    return [
      {
        id: 'renew',
        title: say('renew.step', { file: input.file }),
        act: renewal(input, usesAcme),
        isAlreadyDone: isRenewed,
        verify: async (pve) => ((await isRenewed(pve)) ? null : say('renew.not-yet')),
        waitSec: 60,
        undo: { notPossible: say('renew.undo') },
      },
    ]
  },
  impact: () => ({ ...noImpact, says: say('renew.risk') }),
  permissions: [{ privilege: 'Sys.Modify', on: nodeAclPath }],
})

function renewal({ node, file }: Input, usesAcme: boolean): Step['act'] {
  if (file === 'pve-ssl.pem')
    return {
      kind: 'person',
      touches: [touched.node(node, 'certificate', 'time')],
      noEffects: 'guests do not use the certificate',
      says: say('renew.own'),
      risk: say('renew.risk'),
      commands: [onNodes([node], ['pvecm updatecerts --force', 'systemctl reload pveproxy'])],
    }
  if (!usesAcme)
    return {
      kind: 'person',
      touches: [touched.node(node, 'certificate', 'time')],
      noEffects: 'guests do not use the certificate',
      says: say('renew.custom', { node }),
      commands: [],
    }
  return pveAct('PUT /nodes/{node}/certificates/acme/certificate', {
    path: { node },
    shell: ['pvenode', 'acme', 'cert', 'renew'],
    task: { types: ['acmerenew'], id: '' },
  })
}

const readExpiry = async ({ node, file }: { node: string; file: string }, pve: PveReader): Promise<number | null> =>
  (await pve.get('/nodes/{node}/certificates/info', { node })).find(({ filename }) => filename === file)?.notafter ??
  null

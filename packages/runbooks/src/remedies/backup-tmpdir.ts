import * as z from 'zod'
import { onNodes } from '../channel/manual-step.ts'
import { defineRunbook, noImpact, warn } from '../define-runbook.ts'
import { Vmid } from '../shared/guest/read-guest.ts'
import { nodeAclPath } from '../permissions.ts'
import type { PveReader } from '../pve-reader.ts'
import { nodeName } from '../shared/node/node-off.ts'
import { say } from '../say.ts'
import { printCommand } from '../shell-words.ts'
import { touched } from '../touched.ts'

const file = '/etc/vzdump.conf'
const directory = '/var/tmp'

/** `vmid` is the container whose backup has failed. */
const Input = z.object({ node: nodeName, vmid: Vmid.optional() })

/** Gives all backups of a node a local temporary directory. The API could only set it for single jobs. */
export const backupTmpdir = defineRunbook<z.infer<typeof Input>, { before: string | null }>({
  id: 'backup-tmpdir',
  input: Input,
  subject: ({ node }) => ({ kind: 'node', id: node }),
  read: async ({ node }, pve) => ({ before: await readTmpdir(node, pve) }),
  title: ({ node }) => say('tmpdir.title', { node }),
  checks: (_, { before }) => (before === directory ? [warn('same', say('tmpdir.already', { directory }))] : []),
  steps({ node }, { before }) {
    const isSet = async (pve: PveReader) => (await readTmpdir(node, pve)) === directory
    const lines = [
      ...(before === null ? [] : [`sed -i '/^tmpdir:/d' ${file}`]),
      // The file's last line may lack its line break.
      `${printCommand(`\ntmpdir: ${directory}\n`)} >> ${file}`,
    ]
    return [
      {
        id: 'tmpdir',
        title: say('tmpdir.step', { file }),
        act: {
          kind: 'person',
          touches: [touched.node(node, 'backup', 'node')],
          noEffects: 'applies only to later backups',
          says: say('tmpdir.says', { directory }),
          risk: say('tmpdir.risk'),
          commands: [onNodes([node], lines)],
        },
        change: [{ what: 'tmpdir', from: before, to: directory }],
        isAlreadyDone: isSet,
        verify: async (pve) => ((await isSet(pve)) ? null : say('config.not-so', { keys: 'tmpdir' })),
        undo: { notPossible: say('tmpdir.undo', { file }) },
      },
    ]
  },
  impact: () => ({ ...noImpact, says: say('tmpdir.risk') }),
  next: ({ vmid }) =>
    vmid === undefined ? [] : [{ title: say('tmpdir.back-up'), runbook: 'guest-backup', input: { vmid }, ask: true }],
  permissions: [
    { privilege: 'Sys.Modify', on: nodeAclPath },
    { privilege: 'Sys.Audit', on: nodeAclPath },
  ],
})

const readTmpdir = async (node: string, pve: PveReader): Promise<string | null> =>
  (await pve.get('/nodes/{node}/vzdump/defaults', { node })).tmpdir ?? null

import { z } from 'zod'
import { fingerprint } from './connections.ts'
import { cluster, nodeParams, password, type Routes } from './fields.ts'

export const savedSettings = {
  readRecoveryPlan: {
    summary: 'Read what to do if the boot disk of a node fails',
    access: 'admin',
    params: nodeParams,
    response: (r) => r.RecoveryPlan,
  },
  listSavedSettings: {
    summary: 'List when the settings of a node were saved',
    access: 'admin',
    params: nodeParams,
    response: (r) => r.SavedSettingsStatus,
  },
  readSavedSettings: {
    summary: 'Read the saved settings of a node',
    access: 'admin',
    params: nodeParams,
    query: z.object({
      installation: z.string().max(64).optional().describe('Default: the newest copy of any installation.'),
      savedAt: z.coerce.number().int().optional().describe('Selects an earlier copy.'),
    }),
    response: (r) => r.SavedNodeSettings,
  },
  saveNodeSettings: {
    summary: 'Save the settings of a node now; the response says why if that has failed',
    access: 'admin',
    params: nodeParams,
    response: (r) => r.SavedSettingsStatus,
  },
  readReinstallation: {
    summary: 'Check whether a new installation of PVE answers for a single node',
    access: 'admin',
    params: cluster,
    response: (r) => r.Reinstallation,
  },
  reconnectNode: {
    summary: 'Trust the new installation of a single node, create Steward’s API token there, and sign in as root@pam',
    access: 'admin',
    params: cluster,
    body: z.object({ fingerprint, password }),
    response: (r) => r.CreateReadTokenReply,
  },
  readOwnAccess: {
    summary: 'List which of Steward’s own tokens and connections a reinstallation has broken',
    access: 'admin',
    params: nodeParams,
    response: (r) => r.OwnAccess,
  },
  renewOwnAccess: {
    summary: 'Create the lost tokens of schedules, boards, restore tests and the list of backups again',
    access: 'admin',
    params: nodeParams,
    response: (r) => r.OwnAccess,
  },
  resumeNodeSchedules: {
    summary: 'Resume the schedules that were paused because a node was reinstalled',
    access: 'admin',
    params: nodeParams,
    response: (r) => r.OwnAccess,
  },
} as const satisfies Routes

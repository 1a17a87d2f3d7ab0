import { z } from 'zod'
import { nodeParams, type Routes } from './fields.ts'

export const savedSettings = {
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
} as const satisfies Routes

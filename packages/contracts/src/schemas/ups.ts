import { z } from 'zod'
import { cluster, emptyResponse, type Routes } from './fields.ts'

const device = z.object({
  address: z.string().max(300).describe('The NUT server: `host`, `host:port` or `ups@host`.'),
  name: z.string().max(64).optional().describe('The UPS on that server. Default: its first.'),
})

/** A UPS, and the automatic shutdown. Its state is part of `readCluster`. */
export const ups = {
  readUps: {
    summary: 'Read the settings of the UPS',
    access: 'token',
    params: cluster,
    response: (r) => r.UpsSettings,
  },
  checkUps: {
    summary: 'List and read the UPS devices of a NUT server, without saving anything',
    access: 'admin',
    params: cluster,
    body: device,
    response: (r) => r.UpsProbe,
  },
  planUpsShutdown: {
    summary: 'Plan the automatic shutdown and its API token',
    access: 'admin',
    params: cluster,
    response: (r) => r.UpsPlan,
  },
  saveUps: {
    summary: 'Add or change the UPS, and turn the automatic shutdown on or off',
    access: 'admin',
    params: cluster,
    body: device.extend({
      automatic: z
        .object({
          waitSec: z.int().min(30).max(7200).describe('The time on battery after which the shutdown begins.'),
          hash: z
            .string()
            .max(64)
            .optional()
            .describe('That of `planUpsShutdown`, to create the token. Without it the token is kept.'),
        })
        .nullable()
        .describe('null: the UPS is only read.'),
    }),
    response: emptyResponse,
  },
  removeUps: {
    summary: 'Stop reading the UPS, and remove the token of the automatic shutdown',
    access: 'admin',
    params: cluster,
    response: emptyResponse,
  },
  actOnUps: {
    summary: 'Start or delay the automatic shutdown during a power cut, or rehearse one',
    access: 'admin',
    params: cluster,
    body: z.object({ action: z.enum(['shut-down-now', 'wait-longer', 'rehearse', 'end-rehearsal']) }),
    response: emptyResponse,
  },
} as const satisfies Routes

import { z } from 'zod'
import { serialPorts } from '../consoles.ts'
import type { ChannelReply, ConsoleReply, NodeLogReply } from '../index.ts'
import { cluster, nodeParams, reply, type Routes } from './fields.ts'

/** Commands in a node's shell, consoles, and a node's log. */
export const channel = {
  openConsole: {
    params: cluster,
    /** A guest, or the shell of a node. */
    body: z.object({
      vmid: z.number().int().optional(),
      node: nodeParams.shape.node.optional(),
      /** `text`: the protocol of PVE's termproxy instead of VNC. */
      mode: z.enum(['screen', 'text']).optional(),
      /** For the text console of a VM. Default: its display, or else its first serial port. */
      serial: z.enum(serialPorts).optional(),
    }),
    response: reply<ConsoleReply>(),
  },
  readNodeLog: {
    params: nodeParams,
    query: z.object({
      /** A systemd unit, or `kernel`. */
      unit: z
        .string()
        .regex(/^\w[\w.@:-]{0,127}$/, 'not the name of a systemd unit')
        .optional(),
      /** The lines around this time (Unix seconds) instead of the newest. */
      at: z.coerce.number().int().min(1).max(99_999_999_999).optional(),
      /** `earlier` or `later` of a previous reply for the same unit. */
      page: z.string().max(1000).optional(),
    }),
    response: reply<NodeLogReply>(),
  },
  readChannel: { params: cluster, response: reply<ChannelReply>() },
  setUpChannel: {
    params: nodeParams,
    body: z.object({ host: z.string().min(1).max(253), port: z.number().int().min(1).max(65535) }),
    response: reply<ChannelReply>(),
  },
  confirmHostKey: {
    params: nodeParams,
    body: z.object({ fingerprint: z.string().regex(/^SHA256:[A-Za-z0-9+/]{43}$/) }),
    response: reply<ChannelReply>(),
  },
  proveChannel: { params: nodeParams, response: reply<ChannelReply>() },
  removeChannel: { params: nodeParams, response: reply<ChannelReply>() },
} as const satisfies Routes

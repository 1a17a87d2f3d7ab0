import { z } from 'zod'
import { serialPorts } from '../consoles.ts'
import { containerAccessKinds, sshSetupActions } from '../ssh-setup.ts'
import { cluster, nodeParams, type Routes } from './fields.ts'

/** SSH access to nodes, consoles, and node logs. */
export const channel = {
  openConsole: {
    summary: 'Open a guest’s console or a node’s shell',
    access: 'session',
    params: cluster,
    /** A guest, or the shell of a node. */
    body: z.object({
      vmid: z.number().int().optional(),
      node: nodeParams.shape.node.optional(),
      mode: z
        .enum(['screen', 'text'])
        .optional()
        .describe('`text` uses the protocol of PVE’s termproxy instead of VNC.'),
      serial: z
        .enum(serialPorts)
        .optional()
        .describe('The port for a VM’s text console. Default: its display, or else its first serial port.'),
    }),
    response: (r) => r.ConsoleReply,
  },
  readNodeLog: {
    summary: 'Read a page of a node’s journal',
    access: 'token',
    params: nodeParams,
    query: z.object({
      unit: z
        .string()
        .regex(/^\w[\w.@:-]{0,127}$/, 'not the name of a systemd unit')
        .optional()
        .describe('A systemd unit, or `kernel`.'),
      at: z.coerce
        .number()
        .int()
        .min(1)
        .max(99_999_999_999)
        .optional()
        .describe('Returns the lines around this time (Unix seconds) instead of the newest.'),
      page: z
        .string()
        .max(1000)
        .optional()
        .describe('`earlier` or `later` from a previous response for the same unit.'),
    }),
    response: (r) => r.NodeLogReply,
  },
  readChannel: {
    summary: 'Read the state of SSH access and the commands that set it up',
    access: 'admin',
    params: cluster,
    response: (r) => r.ChannelReply,
  },
  readUpdateTasks: {
    summary: 'List what is left to do after an update of Steward',
    access: 'admin',
    params: cluster,
    response: (r) => r.UpdateTasksReply,
  },
  finishUpdate: {
    summary: 'Give Steward’s tokens the permissions that this release needs',
    access: 'admin',
    params: cluster,
    response: (r) => r.UpdateTasksReply,
  },
  planSshSetup: {
    summary: 'Plan the installation, update or removal of SSH access on all nodes',
    access: 'admin',
    params: cluster,
    body: z.object({
      action: z.enum(sshSetupActions).optional().describe('Default: only what is left to do.'),
      node: nodeParams.shape.node.optional().describe('Only this node, in its own terminal.'),
      onlyOutdated: z.boolean().optional().describe('Only the nodes with the script of an earlier release.'),
      containerAccess: z
        .partialRecord(z.enum(containerAccessKinds), z.boolean())
        .optional()
        .describe('What to turn on or off inside containers. Default: off in a first installation, otherwise kept.'),
    }),
    response: (r) => r.SshSetupPlan,
  },
  openSshSetup: {
    summary: 'Open the terminal for the command of such a plan (root@pam only)',
    access: 'admin',
    params: cluster,
    body: z.object({
      action: z.enum(sshSetupActions),
      node: nodeParams.shape.node.describe('The node of the terminal.'),
      targets: z.array(nodeParams.shape.node).min(1).max(256),
    }),
    response: (r) => r.ConsoleReply,
  },
  finishSshSetup: {
    summary: 'Test the nodes that the command in that terminal has changed (root@pam only)',
    access: 'admin',
    params: cluster,
    body: z.object({ console: z.string().max(64) }),
    response: (r) => r.SshSetupResult,
  },
  setUpChannel: {
    summary: 'Set the address of a node’s SSH server and fetch its host key',
    access: 'admin',
    params: nodeParams,
    body: z.object({ host: z.string().min(1).max(253), port: z.number().int().min(1).max(65535) }),
    response: (r) => r.ChannelReply,
  },
  confirmHostKey: {
    summary: 'Confirm a node’s SSH host key',
    access: 'admin',
    params: nodeParams,
    body: z.object({ fingerprint: z.string().regex(/^SHA256:[A-Za-z0-9+/]{43}$/) }),
    response: (r) => r.ChannelReply,
  },
  proveChannel: {
    summary: 'Test SSH access to a node',
    access: 'admin',
    params: nodeParams,
    response: (r) => r.ChannelReply,
  },
  removeChannel: {
    summary: 'Turn off SSH access to a node',
    access: 'admin',
    params: nodeParams,
    response: (r) => r.ChannelReply,
  },
} as const satisfies Routes

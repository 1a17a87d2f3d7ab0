import { z } from 'zod'
import { CallResult, PlannedCall } from './connections.ts'

export const UpdateTask = z.object({
  kind: z.enum(['ssh-script', 'reading-token', 'restore-test-token', 'schedules', 'backup-password']),
  count: z.int().describe('The number of nodes or schedules; otherwise 1.'),
})
export type UpdateTask = z.infer<typeof UpdateTask>

export const UpdateTasksReply = z
  .object({
    tasks: z.array(UpdateTask),
    calls: z
      .array(PlannedCall)
      .nullable()
      .describe('What `finishUpdate` sends to PVE; null without Permissions.Modify on /.'),
    results: z.array(CallResult).describe('The calls that this request has sent.'),
  })
  .describe('What an earlier release of Steward has set up, and this one needs more of.')
export type UpdateTasksReply = z.infer<typeof UpdateTasksReply>

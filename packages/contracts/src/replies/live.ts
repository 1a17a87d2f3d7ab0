import { z } from 'zod'
import { ClusterStatus } from './cluster.ts'
import { GuestRow, NodeRow, StorageRow, TaskRow } from './resources.ts'
import { FindingRow } from './findings.ts'

export const CollectionName = z
  .enum(['guests', 'nodes', 'storages', 'tasks', 'findings'])
  .describe('A list that the live stream updates by patches.')
export type CollectionName = z.infer<typeof CollectionName>

const listOf = <Row extends z.ZodObject>(row: Row) =>
  z.object({
    version: z.int().describe('Increases whenever the list changes. Patches of the live stream refer to it.'),
    readAt: z.number().nullable().describe('When the data was last read from PVE (Unix seconds); null if never.'),
    rows: z.array(row),
  })
export const GuestList = listOf(GuestRow)
export const NodeList = listOf(NodeRow)
export const StorageList = listOf(StorageRow)
export const TaskList = listOf(TaskRow)
export const FindingList = listOf(FindingRow)
export type CollectionReply<Row> = Omit<z.infer<typeof GuestList>, 'rows'> & { rows: Row[] }

const id = z.string()
export const ListPatch = z
  .object({
    from: z
      .int()
      .describe('The version that the patch applies to. A client with another version must reload the list.'),
    version: z.int(),
    readAt: z.number().nullable(),
    added: z.array(z.union([GuestRow, NodeRow, StorageRow, TaskRow, FindingRow])).describe('New rows, in full.'),
    changed: z
      .array(
        z.union([
          GuestRow.exactPartial().extend({ id }),
          NodeRow.exactPartial().extend({ id }),
          StorageRow.exactPartial().extend({ id }),
          TaskRow.exactPartial().extend({ id }),
          FindingRow.exactPartial().extend({ id }),
        ]),
      )
      .describe('The ID and the changed fields of each changed row.'),
    removed: z.array(id),
  })
  .describe('The changes to one list.')
/** The changed fields of a row, with its ID. */
export type RowChange<Row> = { id: string } & Partial<Row>
/** A `ListPatch` for one known row type. */
export type Patch<Row> = Omit<z.infer<typeof ListPatch>, 'added' | 'changed'> & {
  added: Row[]
  changed: RowChange<Row>[]
}

export const ChangedTopic = z.enum([
  'clusters',
  'session',
  'history',
  'guest-updates',
  'permissions',
  'rules',
  'runs',
  'versions',
  'backups',
  'incidents',
])
export type ChangedTopic = z.infer<typeof ChangedTopic>

export const LiveMessage = z
  .discriminatedUnion('type', [
    z
      .object({
        type: z.literal('hello'),
        now: z.number().describe("The server's clock."),
        versions: z.record(CollectionName, z.int()).describe('The versions to which the next patches apply.'),
        build: z.string(),
        readAt: z.number().nullable().describe('When the lists were last read; null if never.'),
      })
      .describe('The first message of a stream.'),
    z.object({ type: z.literal('patch'), collection: CollectionName, patch: ListPatch }),
    z.object({ type: z.literal('cluster'), cluster: ClusterStatus }),
    z
      .object({ type: z.literal('read'), readAt: z.number() })
      .describe('The lists were read again. Any changes have already been sent as patches.'),
    z
      .object({ type: z.literal('changed'), topic: ChangedTopic })
      .describe('Other data has changed, and should be reloaded if it is in use.'),
    z
      .object({
        type: z.literal('runs'),
        ids: z.array(z.int()),
        listed: z.boolean(),
        justStarted: z.literal(true).optional(),
      })
      .describe(
        'These runs have changed. `listed`: so has the list of runs. `justStarted`: all are in their first step.',
      ),
  ])
  .describe('One message of the live stream.')
export type LiveMessage = z.infer<typeof LiveMessage>

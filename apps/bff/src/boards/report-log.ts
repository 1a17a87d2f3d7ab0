import type { InternalRuleInput, TileReport } from '@steward/diagnostics'
import type { JsonSetting } from '../data/store/tables/settings.ts'
import type { OnClusterRemoved } from '../runtime/cluster-removal.ts'

export type StoredReport = TileReport & {
  /** The cluster that has the problem. */
  cluster: string
  board: string
  tile: string
  device: string
  /** Whether the board itself showed the tile as broken or off. */
  wasDown: boolean
}

export type ReportLog = Awaited<ReturnType<typeof createReportLog>>

/** The open and recent reports of all boards. They are loaded before the rules first run, which would end their problems. */
export async function createReportLog(setting: JsonSetting<StoredReport[]>, onClusterRemoved: OnClusterRemoved) {
  let reports = (await setting.read()) ?? []
  /** A rule runs again whenever its input is another object. */
  const inputs = new Map<string, InternalRuleInput['tileReports']>()

  function save(next: StoredReport[]): Promise<void> {
    reports = next
    inputs.clear()
    return setting.save(next.length === 0 ? null : next)
  }

  async function remove(matches: (report: StoredReport) => boolean): Promise<void> {
    if (reports.some(matches)) await save(reports.filter((report) => !matches(report)))
  }

  onClusterRemoved((removed) => remove(({ cluster }) => cluster === removed))
  return {
    all: (): readonly StoredReport[] => reports,
    add: (report: StoredReport) => save([...reports, report]),
    change: (id: string, change: Partial<StoredReport>) =>
      save(reports.map((report) => (report.id === id ? { ...report, ...change } : report))),
    remove,
    ruleInput(id: string): InternalRuleInput['tileReports'] {
      return inputs.getOrInsertComputed(id, () => ({
        value: reports.filter(({ cluster }) => cluster === id),
        readAt: 0,
        call: 'seen by Steward',
      }))
    },
  }
}

// Written by `pnpm generate` from the schemas of replies.
import type { TextPlaces } from '../reply-text.ts'
import type { RouteName } from '../routes.ts'

export const errorTextPlaces: TextPlaces = {"":"error","reason":"reason","says.*":"message"}
export const replyTextPlaces: Partial<Record<RouteName, TextPlaces>> = {
  announceUpload: {"problem":"message"},
  cancelUpload: {"problem":"message"},
  changeRules: {"rules.*":"rule"},
  checkAccess: {"signIn.label":"message","signIn.reason":"message","signIn.repair.title":"message","abilities.*.label":"message","abilities.*.reason":"message","abilities.*.repair.title":"message","privileges.*.label":"message","privileges.*.reason":"message","privileges.*.repair.title":"message"},
  exportRun: {"notes.*":"message"},
  listAudit: {"*.run.title":"message"},
  listChildRuns: {"*.title":"message","*.told":"message"},
  listClusterLines: {"*.state.findings.*":"problem"},
  listEntries: {"purpose":"message","headline":"message","lead":"message","addLabel":"message","unavailable":"message","rows.*.meaning.*":"message","rows.*.state.says":"message","rows.*.actions.*.title":"message"},
  listEvents: {"problems.*":"problem"},
  listFindings: {"rows.*":"problem"},
  listGuestUpdates: {"guests.*.obstacle":"message","guests.*.last.says":"message"},
  listOffers: {"*.title":"message"},
  listProblemFates: {"*.problems.*":"problem"},
  listRestoreTests: {"tests.*.says":"message"},
  listRules: {"rules.*":"rule"},
  listRuns: {"*.title":"message","*.told":"message"},
  listSchedules: {"*.title":"message","*.paused.reason":"message","*.results.*.says":"message","*.problem":"message"},
  measureMirror: {"trouble":"message"},
  pauseSchedule: {"title":"message","paused.reason":"message","results.*.says":"message","problem":"message"},
  planRun: {"title":"message","checks.*":"check","steps.*.title":"message","steps.*.act.says":"message","steps.*.undo.says":"message","steps.*.wayBack.says":"message","impact.says":"message","comparison.*.label":"message","comparison.*.before.*":"message","comparison.*.after.*":"message","declares":"message","rollback":"message","missing.*":"permission"},
  planSchedule: {"title":"message","checks.*":"check"},
  readGuestUpdates: {"obstacle":"message","last.says":"message","history.*.says":"message"},
  readHistory: {"problems.*":"problem"},
  readImageNews: {"trouble":"message"},
  readRun: {"title":"message","told":"message","result.outcome":"message","result.unfinished.*.problem":"message","manual.title":"message","manual.says":"message","manual.risk":"message","checks.*":"check","steps.*.title":"message","steps.*.act.says":"message","steps.*.undo.says":"message","steps.*.wayBack.says":"message","steps.*.problem":"message","impact.says":"message","problem":"message","left":"message","changedSince.*.says":"message","asks.says":"message","cancels.says":"message","runs.*.title":"message","runs.*.told":"message","next.*.title":"message"},
  readSpace: {"growth.*.title":"message","growth.*.detail":"message","largest.*.title":"message","largest.*.detail":"message","proposals.*.title":"message","proposals.*.detail":"message","proposals.*.loss":"message","proposals.*.lossDetail":"message","notes.*":"message"},
  readStuck: {"":"stuck-verdict","stations.*":"stuck-station","forecast":"stuck-forecast"},
  readUpload: {"problem":"message"},
  saveSchedule: {"title":"message","paused.reason":"message","results.*.says":"message","problem":"message"},
  sendFile: {"problem":"message"},
}

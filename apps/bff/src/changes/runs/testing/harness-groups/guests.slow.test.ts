import { caseGroups } from '../harness-cases.ts'
import { testCases } from '../harness-tests.ts'

testCases(caseGroups.guests)

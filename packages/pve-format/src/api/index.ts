export { callDefinitions, pveCalls, type CallArgs, type CallName, type CallReply } from './calls.ts'
export type { CallDefinition, HttpMethod, ParamKind } from './calls/define.ts'
export { generatedSchemaOf, namedReadOf, type ReadArgs, type ReadPath, type ReadReply } from './reads.ts'
export { describeMismatch } from './reply-schemas.ts'

import { Document } from 'yaml'
import { markUnsafe } from '../ansible-modules.ts'
import { secondFactorError, type StewardRequest } from './request.ts'

const pollSec = 5
const longestRunSec = 86_400

const call = (path: string, body?: unknown, headers: unknown = '{{ steward_headers }}') => ({
  'ansible.builtin.uri': {
    url: `{{ lookup('env', 'STEWARD_URL') }}/api/${path}`,
    headers,
    timeout: 300,
    status_code: [200, 201, 202, 204],
    ...(body !== undefined && { method: 'POST', body_format: 'json', body }),
  },
})

const assertion = (name: string, that: string, message: string) => ({
  name,
  'ansible.builtin.assert': { that, fail_msg: message },
})

const runTasks = (runs: string, request: string): object[] => [
  { name: 'Plan the change', ...call(`${runs}/plan`, markUnsafe(request)), register: 'plan' },
  assertion(
    'Check the plan',
    'not plan.json.blocked',
    "{{ (plan.json.checks | rejectattr('level', 'eq', 'ok') | list + plan.json.missing) | to_json }}",
  ),
  {
    name: 'Start it',
    ...call(
      runs,
      '{{ dict(runbook=plan.json.runbook, input=plan.json.input, hash=plan.json.hash, key=(2 ** 62) | random | to_uuid) | to_json }}',
    ),
    register: 'started',
    changed_when: true,
  },
  {
    name: 'Wait for its end',
    ...call(`${runs}/{{ started.json.id }}`),
    register: 'run',
    until: "run is failed or run.json.endedAt is not none or run.json.state == 'needs-attention'",
    delay: pollSec,
    retries: longestRunSec / pollSec,
  },
  assertion('Check the result', "run.json.state == 'succeeded'", 'R-{{ run.json.id }}: {{ run.json.state }}'),
]

const inSession = (signIn: object, block: object[]): object[] => [
  {
    name: 'Sign in as root@pam',
    ...call(
      'session/sign-in',
      { ...signIn, password: "{{ lookup('env', 'PVE_PASSWORD') | string }}" },
      { 'X-Steward': '1' },
    ),
    register: 'session',
    no_log: true,
    failed_when: false,
  },
  assertion('Check the sign-in', 'session.status == 200', '{{ session.msg }}'),
  assertion('Check that the password is enough', "session.json.kind == 'signed-in'", secondFactorError),
  { block, always: [{ name: 'Sign out', ...call('session/sign-out', {}) }] },
]

export function stewardPlaybook({ cluster, request, signIn }: StewardRequest): string {
  const tasks = runTasks(`clusters/${cluster}/runs`, request)
  const play = {
    name: 'Run a change in Steward',
    hosts: 'localhost',
    gather_facts: false,
    vars: {
      steward_headers: signIn
        ? { 'X-Steward': '1', Cookie: '{{ session.cookies_string }}' }
        : { Authorization: "PVEAPIToken={{ lookup('env', 'PVE_TOKEN') }}" },
    },
    tasks: signIn ? inSession(signIn, tasks) : tasks,
  }
  return new Document([play]).toString({ lineWidth: 0 })
}

/** Faults of a console's client: a paused process, and a lost network. */
import type { ClientFault } from '../../../sim/index.ts';
import { CLIENT } from '../../notation/sharedShapes.ts';
import { requiredField } from '../row/fields.ts';
import { type FaultText, lineForm, type Operand } from '../row/operands.ts';
import type { FaultDefinition, FaultDefinitions } from '../row/row.ts';

const CLIENT_NUMBER: Operand<number> = { pattern: 'client ?[1-9]\\d{0,5}', read: (text) => Number(text.slice('client'.length)) };

export const CLIENT_FAULTS: FaultDefinitions<ClientFault['type']> = {
  pauseClient: clientRow('pauseClient', 'Pauses this client’s programs as SIGSTOP does', 'pause client 1', {
    en: 'freeze the programs of a console; its menu shows its number',
    zh: '挂起某个终端里的程序；客户端编号见该终端的菜单',
  }),
  resumeClient: clientRow('resumeClient', 'Resumes a paused client', 'resume client 1', { en: 'resume them', zh: '恢复这些程序' }),
  isolateClient: clientRow('isolateClient', 'Resets this client’s connections and refuses new ones', 'isolate client 1', {
    en: 'cut a console off from all members',
    zh: '切断某个终端与所有节点的连接',
  }),
  rejoinClient: clientRow('rejoinClient', 'Lets an isolated client connect again', 'rejoin client 1', {
    en: 'let it connect again',
    zh: '允许它重新连接',
  }),
};

function clientRow(
  type: ClientFault['type'],
  description: string,
  example: string,
  help: FaultText,
): FaultDefinition<{ readonly client: number }> {
  return {
    key: type,
    version: 2,
    target: 'client',
    fields: { client: requiredField({ file: CLIENT, memory: CLIENT }, description) },
    lines: [lineForm({ example, help, operands: [CLIENT_NUMBER], faults: ([client]) => [{ type, client }] })],
    refuse({ client }, { hasClient }) {
      if (hasClient === undefined)
        return {
          en: 'only a console can be paused or cut off; pause a real client with kill -STOP',
          zh: '只能挂起或切断终端；真实客户端请用 kill -STOP 挂起',
        };
      return hasClient(client) ? undefined : { en: `there is no client ${client}`, zh: `没有客户端 ${client}` };
    },
  };
}

/**
 * Countries and areas: ISO 3166-1 codes, then the official short name of the United Nations in English, French, Spanish
 * and Arabic. Source: the public-domain data set github.com/datasets/country-codes, which takes the names from the
 * Protocol and Liaison Service (UNTERM) and, for areas that are not states, from the Statistics Division of the United
 * Nations. Corrected here: English names of CI and FK; Arabic names of IO, SJ, TF, TL and UM. XK is not part of ISO 3166-1.
 */
export const COUNTRY_LIST = `
AD AND|Andorra|Andorre|Andorra|أندورا
AE ARE|United Arab Emirates|Émirats arabes unis|Emiratos Árabes Unidos|الإمارات العربية المتحدة
AF AFG|Afghanistan|Afghanistan|Afganistán|أفغانستان
AG ATG|Antigua and Barbuda|Antigua-et-Barbuda|Antigua y Barbuda|أنتيغوا وبربودا
AI AIA|Anguilla|Anguilla|Anguila|أنغويلا
AL ALB|Albania|Albanie|Albania|ألبانيا
AM ARM|Armenia|Arménie|Armenia|أرمينيا
AO AGO|Angola|Angola|Angola|أنغولا
AQ ATA|Antarctica|Antarctique|Antártida|أنتاركتيكا
AR ARG|Argentina|Argentine|Argentina|الأرجنتين
AS ASM|American Samoa|Samoa américaines|Samoa Americana|ساموا الأمريكية
AT AUT|Austria|Autriche|Austria|النمسا
AU AUS|Australia|Australie|Australia|أستراليا
AW ABW|Aruba|Aruba|Aruba|أروبا
AX ALA|Åland Islands|Îles d'Åland|Islas Åland|جزر ألاند
AZ AZE|Azerbaijan|Azerbaïdjan|Azerbaiyán|أذربيجان
BA BIH|Bosnia and Herzegovina|Bosnie-Herzégovine|Bosnia y Herzegovina|البوسنة والهرسك
BB BRB|Barbados|Barbade|Barbados|بربادوس
BD BGD|Bangladesh|Bangladesh|Bangladesh|بنغلاديش
BE BEL|Belgium|Belgique|Bélgica|بلجيكا
BF BFA|Burkina Faso|Burkina Faso|Burkina Faso|بوركينا فاسو
BG BGR|Bulgaria|Bulgarie|Bulgaria|بلغاريا
BH BHR|Bahrain|Bahreïn|Bahrein|البحرين
BI BDI|Burundi|Burundi|Burundi|بوروندي
BJ BEN|Benin|Bénin|Benin|بنن
BL BLM|Saint Barthélemy|Saint-Barthélemy|San Barthélemy|سان بارتليمي
BM BMU|Bermuda|Bermudes|Bermuda|برمودا
BN BRN|Brunei Darussalam|Brunéi Darussalam|Brunei Darussalam|بروني دار السلام
BO BOL|Bolivia (Plurinational State of)|Bolivie (État plurinational de)|Bolivia (Estado Plurinacional de)|بوليفيا (دولة - المتعددة القوميات)
BQ BES|Bonaire, Sint Eustatius and Saba|Bonaire, Saint-Eustache et Saba|Bonaire, San Eustaquio y Saba|بونير وسانت يوستاشيوس وسابا
BR BRA|Brazil|Brésil|Brasil|البرازيل
BS BHS|Bahamas|Bahamas|Bahamas|جزر البهاما
BT BTN|Bhutan|Bhoutan|Bhután|بوتان
BV BVT|Bouvet Island|Île Bouvet|Isla Bouvet|جزيرة بوفيت
BW BWA|Botswana|Botswana|Botswana|بوتسوانا
BY BLR|Belarus|Bélarus|Belarús|بيلاروس
BZ BLZ|Belize|Belize|Belice|بليز
CA CAN|Canada|Canada|Canadá|كندا
CC CCK|Cocos (Keeling) Islands|Îles des Cocos (Keeling)|Islas Cocos (Keeling)|جزر كوكس (كيلينغ)
CD COD|Democratic Republic of the Congo|République démocratique du Congo|República Democrática del Congo|جمهورية الكونغو الديمقراطية
CF CAF|Central African Republic|République centrafricaine|República Centroafricana|جمهورية أفريقيا الوسطى
CG COG|Congo|Congo|Congo|الكونغو
CH CHE|Switzerland|Suisse|Suiza|سويسرا
CI CIV|Côte d'Ivoire|Côte d'Ivoire|Côte d'Ivoire|كوت ديفوار
CK COK|Cook Islands|Îles Cook|Islas Cook|جزر كوك
CL CHL|Chile|Chili|Chile|شيلي
CM CMR|Cameroon|Cameroun|Camerún|الكاميرون
CN CHN|China|Chine|China|الصين
CO COL|Colombia|Colombie|Colombia|كولومبيا
CR CRI|Costa Rica|Costa Rica|Costa Rica|كوستاريكا
CU CUB|Cuba|Cuba|Cuba|كوبا
CV CPV|Cabo Verde|Cabo Verde|Cabo Verde|كابو فيردي
CW CUW|Curaçao|Curaçao|Curazao|كوراساو
CX CXR|Christmas Island|Île Christmas|Isla Christmas|جزيرة عيد الميلاد
CY CYP|Cyprus|Chypre|Chipre|قبرص
CZ CZE|Czechia|Tchéquie|Chequia|تشيكيا
DE DEU|Germany|Allemagne|Alemania|ألمانيا
DJ DJI|Djibouti|Djibouti|Djibouti|جيبوتي
DK DNK|Denmark|Danemark|Dinamarca|الدانمرك
DM DMA|Dominica|Dominique|Dominica|دومينيكا
DO DOM|Dominican Republic|République dominicaine|República Dominicana|الجمهورية الدومينيكية
DZ DZA|Algeria|Algérie|Argelia|الجزائر
EC ECU|Ecuador|Équateur|Ecuador|إكوادور
EE EST|Estonia|Estonie|Estonia|إستونيا
EG EGY|Egypt|Égypte|Egipto|مصر
EH ESH|Western Sahara|Sahara occidental|Sáhara Occidental|الصحراء الغربية
ER ERI|Eritrea|Érythrée|Eritrea|إريتريا
ES ESP|Spain|Espagne|España|إسبانيا
ET ETH|Ethiopia|Éthiopie|Etiopía|إثيوبيا
FI FIN|Finland|Finlande|Finlandia|فنلندا
FJ FJI|Fiji|Fidji|Fiji|فيجي
FK FLK|Falkland Islands (Malvinas)|Îles Falkland (Malvinas)|Islas Malvinas (Falkland)|جزر فوكلاند (مالفيناس)
FM FSM|Micronesia (Federated States of)|Micronésie (États fédérés de)|Micronesia (Estados Federados de)|ميكرونيزيا (ولايات - الموحدة)
FO FRO|Faroe Islands|Îles Féroé|Islas Feroe|جزر فايرو
FR FRA|France|France|Francia|فرنسا
GA GAB|Gabon|Gabon|Gabón|غابون
GB GBR|United Kingdom of Great Britain and Northern Ireland|Royaume-Uni de Grande-Bretagne et d'Irlande du Nord|Reino Unido de Gran Bretaña e Irlanda del Norte|المملكة المتحدة لبريطانيا العظمى وأيرلندا الشمالية
GD GRD|Grenada|Grenade|Granada|غرينادا
GE GEO|Georgia|Géorgie|Georgia|جورجيا
GF GUF|French Guiana|Guyane française|Guayana Francesa|غيانا الفرنسية
GG GGY|Guernsey|Guernesey|Guernsey|غيرنسي
GH GHA|Ghana|Ghana|Ghana|غانا
GI GIB|Gibraltar|Gibraltar|Gibraltar|جبل طارق
GL GRL|Greenland|Groenland|Groenlandia|غرينلند
GM GMB|Gambia|Gambie|Gambia|غامبيا
GN GIN|Guinea|Guinée|Guinea|غينيا
GP GLP|Guadeloupe|Guadeloupe|Guadalupe|غوادلوب
GQ GNQ|Equatorial Guinea|Guinée équatoriale|Guinea Ecuatorial|غينيا الاستوائية
GR GRC|Greece|Grèce|Grecia|اليونان
GS SGS|South Georgia and the South Sandwich Islands|Géorgie du Sud-et-les Îles Sandwich du Sud|Georgia del Sur y las Islas Sandwich del Sur|جورجيا الجنوبية وجزر ساندويتش الجنوبية
GT GTM|Guatemala|Guatemala|Guatemala|غواتيمالا
GU GUM|Guam|Guam|Guam|غوام
GW GNB|Guinea-Bissau|Guinée-Bissau|Guinea-Bissau|غينيا - بيساو
GY GUY|Guyana|Guyana|Guyana|غيانا
HK HKG|China, Hong Kong Special Administrative Region|Chine, région administrative spéciale de Hong Kong|China, región administrativa especial de Hong Kong|الصين، منطقة هونغ كونغ الإدارية الخاصة
HM HMD|Heard Island and McDonald Islands|Île Heard-et-Îles MacDonald|Islas Heard y McDonald|جزيرة هيرد وجزر ماكدونالد
HN HND|Honduras|Honduras|Honduras|هندوراس
HR HRV|Croatia|Croatie|Croacia|كرواتيا
HT HTI|Haiti|Haïti|Haití|هايتي
HU HUN|Hungary|Hongrie|Hungría|هنغاريا
ID IDN|Indonesia|Indonésie|Indonesia|إندونيسيا
IE IRL|Ireland|Irlande|Irlanda|أيرلندا
IL ISR|Israel|Israël|Israel|إسرائيل
IM IMN|Isle of Man|Île de Man|Isla de Man|جزيرة مان
IN IND|India|Inde|India|الهند
IO IOT|British Indian Ocean Territory|Territoire britannique de l'océan Indien|Territorio Británico del Océano Índico|إقليم المحيط الهندي البريطاني
IQ IRQ|Iraq|Iraq|Iraq|العراق
IR IRN|Iran (Islamic Republic of)|Iran (République islamique d')|Irán (República Islámica del)|إيران (جمهورية - الإسلامية)
IS ISL|Iceland|Islande|Islandia|آيسلندا
IT ITA|Italy|Italie|Italia|إيطاليا
JE JEY|Jersey|Jersey|Jersey|جيرسي
JM JAM|Jamaica|Jamaïque|Jamaica|جامايكا
JO JOR|Jordan|Jordanie|Jordania|الأردن
JP JPN|Japan|Japon|Japón|اليابان
KE KEN|Kenya|Kenya|Kenya|كينيا
KG KGZ|Kyrgyzstan|Kirghizistan|Kirguistán|قيرغيزستان
KH KHM|Cambodia|Cambodge|Camboya|كمبوديا
KI KIR|Kiribati|Kiribati|Kiribati|كيريباس
KM COM|Comoros|Comores|Comoras|جزر القمر
KN KNA|Saint Kitts and Nevis|Saint-Kitts-et-Nevis|Saint Kitts y Nevis|سانت كيتس ونيفس
KP PRK|Democratic People's Republic of Korea|République populaire démocratique de Corée|República Popular Democrática de Corea|جمهورية كوريا الشعبية الديمقراطية
KR KOR|Republic of Korea|République de Corée|República de Corea|جمهورية كوريا
KW KWT|Kuwait|Koweït|Kuwait|الكويت
KY CYM|Cayman Islands|Îles Caïmanes|Islas Caimán|جزر كايمان
KZ KAZ|Kazakhstan|Kazakhstan|Kazajstán|كازاخستان
LA LAO|Lao People's Democratic Republic|République démocratique populaire lao|República Democrática Popular Lao|جمهورية لاو الديمقراطية الشعبية
LB LBN|Lebanon|Liban|Líbano|لبنان
LC LCA|Saint Lucia|Sainte-Lucie|Santa Lucía|سانت لوسيا
LI LIE|Liechtenstein|Liechtenstein|Liechtenstein|ليختنشتاين
LK LKA|Sri Lanka|Sri Lanka|Sri Lanka|سري لانكا
LR LBR|Liberia|Libéria|Liberia|ليبريا
LS LSO|Lesotho|Lesotho|Lesotho|ليسوتو
LT LTU|Lithuania|Lituanie|Lituania|ليتوانيا
LU LUX|Luxembourg|Luxembourg|Luxemburgo|لكسمبرغ
LV LVA|Latvia|Lettonie|Letonia|لاتفيا
LY LBY|Libya|Libye|Libia|ليبيا
MA MAR|Morocco|Maroc|Marruecos|المغرب
MC MCO|Monaco|Monaco|Mónaco|موناكو
MD MDA|Republic of Moldova|République de Moldova|República de Moldova|جمهورية مولدوفا
ME MNE|Montenegro|Monténégro|Montenegro|الجبل الأسود
MF MAF|Saint Martin (French Part)|Saint-Martin (partie française)|San Martín (parte francesa)|سانت مارتن (الجزء الفرنسي)
MG MDG|Madagascar|Madagascar|Madagascar|مدغشقر
MH MHL|Marshall Islands|Îles Marshall|Islas Marshall|جزر مارشال
MK MKD|North Macedonia|Macédoine du Nord|Macedonia del Norte|مقدونيا الشمالية
ML MLI|Mali|Mali|Malí|مالي
MM MMR|Myanmar|Myanmar|Myanmar|ميانمار
MN MNG|Mongolia|Mongolie|Mongolia|منغوليا
MO MAC|China, Macao Special Administrative Region|Chine, région administrative spéciale de Macao|China, región administrativa especial de Macao|الصين، منطقة ماكاو الإدارية الخاصة
MP MNP|Northern Mariana Islands|Îles Mariannes du Nord|Islas Marianas Septentrionales|جزر ماريانا الشمالية
MQ MTQ|Martinique|Martinique|Martinica|مارتينيك
MR MRT|Mauritania|Mauritanie|Mauritania|موريتانيا
MS MSR|Montserrat|Montserrat|Montserrat|مونتسيرات
MT MLT|Malta|Malte|Malta|مالطة
MU MUS|Mauritius|Maurice|Mauricio|موريشيوس
MV MDV|Maldives|Maldives|Maldivas|ملديف
MW MWI|Malawi|Malawi|Malawi|ملاوي
MX MEX|Mexico|Mexique|México|المكسيك
MY MYS|Malaysia|Malaisie|Malasia|ماليزيا
MZ MOZ|Mozambique|Mozambique|Mozambique|موزامبيق
NA NAM|Namibia|Namibie|Namibia|ناميبيا
NC NCL|New Caledonia|Nouvelle-Calédonie|Nueva Caledonia|كاليدونيا الجديدة
NE NER|Niger|Niger|Níger|النيجر
NF NFK|Norfolk Island|Île Norfolk|Isla Norfolk|جزيرة نورفولك
NG NGA|Nigeria|Nigéria|Nigeria|نيجيريا
NI NIC|Nicaragua|Nicaragua|Nicaragua|نيكاراغوا
NL NLD|Netherlands|Pays-Bas|Países Bajos|هولندا
NO NOR|Norway|Norvège|Noruega|النرويج
NP NPL|Nepal|Népal|Nepal|نيبال
NR NRU|Nauru|Nauru|Nauru|ناورو
NU NIU|Niue|Nioué|Niue|نيوي
NZ NZL|New Zealand|Nouvelle-Zélande|Nueva Zelandia|نيوزيلندا
OM OMN|Oman|Oman|Omán|عمان
PA PAN|Panama|Panama|Panamá|بنما
PE PER|Peru|Pérou|Perú|بيرو
PF PYF|French Polynesia|Polynésie française|Polinesia Francesa|بولينيزيا الفرنسية
PG PNG|Papua New Guinea|Papouasie-Nouvelle-Guinée|Papua Nueva Guinea|بابوا غينيا الجديدة
PH PHL|Philippines|Philippines|Filipinas|الفلبين
PK PAK|Pakistan|Pakistan|Pakistán|باكستان
PL POL|Poland|Pologne|Polonia|بولندا
PM SPM|Saint Pierre and Miquelon|Saint-Pierre-et-Miquelon|San Pedro y Miquelón|سان بيير وميكلون
PN PCN|Pitcairn|Pitcairn|Pitcairn|بيتكرن
PR PRI|Puerto Rico|Porto Rico|Puerto Rico|بورتوريكو
PS PSE|State of Palestine|État de Palestine|Estado de Palestina|دولة فلسطين
PT PRT|Portugal|Portugal|Portugal|البرتغال
PW PLW|Palau|Palaos|Palau|بالاو
PY PRY|Paraguay|Paraguay|Paraguay|باراغواي
QA QAT|Qatar|Qatar|Qatar|قطر
RE REU|Réunion|Réunion|Reunión|ريونيون
RO ROU|Romania|Roumanie|Rumania|رومانيا
RS SRB|Serbia|Serbie|Serbia|صربيا
RU RUS|Russian Federation|Fédération de Russie|Federación de Rusia|الاتحاد الروسي
RW RWA|Rwanda|Rwanda|Rwanda|رواندا
SA SAU|Saudi Arabia|Arabie saoudite|Arabia Saudita|المملكة العربية السعودية
SB SLB|Solomon Islands|Îles Salomon|Islas Salomón|جزر سليمان
SC SYC|Seychelles|Seychelles|Seychelles|سيشيل
SD SDN|Sudan|Soudan|Sudán|السودان
SE SWE|Sweden|Suède|Suecia|السويد
SG SGP|Singapore|Singapour|Singapur|سنغافورة
SH SHN|Saint Helena|Sainte-Hélène|Santa Elena|سانت هيلانة
SI SVN|Slovenia|Slovénie|Eslovenia|سلوفينيا
SJ SJM|Svalbard and Jan Mayen Islands|Îles Svalbard-et-Jan Mayen|Islas Svalbard y Jan Mayen|جزيرتا سفالبارد وجان ماين
SK SVK|Slovakia|Slovaquie|Eslovaquia|سلوفاكيا
SL SLE|Sierra Leone|Sierra Leone|Sierra Leona|سيراليون
SM SMR|San Marino|Saint-Marin|San Marino|سان مارينو
SN SEN|Senegal|Sénégal|Senegal|السنغال
SO SOM|Somalia|Somalie|Somalia|الصومال
SR SUR|Suriname|Suriname|Suriname|سورينام
SS SSD|South Sudan|Soudan du Sud|Sudán del Sur|جنوب السودان
ST STP|Sao Tome and Principe|Sao Tomé-et-Principe|Santo Tomé y Príncipe|سان تومي وبرينسيبي
SV SLV|El Salvador|El Salvador|El Salvador|السلفادور
SX SXM|Sint Maarten (Dutch part)|Saint-Martin (partie néerlandaise)|San Martín (parte Holandesa)|سانت مارتن (الجزء الهولندي)
SY SYR|Syrian Arab Republic|République arabe syrienne|República Árabe Siria|الجمهورية العربية السورية
SZ SWZ|Eswatini|Eswatini|Eswatini|إسواتيني
TC TCA|Turks and Caicos Islands|Îles Turques-et-Caïques|Islas Turcas y Caicos|جزر تركس وكايكوس
TD TCD|Chad|Tchad|Chad|تشاد
TF ATF|French Southern Territories|Terres australes françaises|Territorio de las Tierras Australes Francesas|الأراضي الفرنسية الجنوبية
TG TGO|Togo|Togo|Togo|توغو
TH THA|Thailand|Thaïlande|Tailandia|تايلند
TJ TJK|Tajikistan|Tadjikistan|Tayikistán|طاجيكستان
TK TKL|Tokelau|Tokélaou|Tokelau|توكيلاو
TL TLS|Timor-Leste|Timor-Leste|Timor-Leste|تيمور - ليشتي
TM TKM|Turkmenistan|Turkménistan|Turkmenistán|تركمانستان
TN TUN|Tunisia|Tunisie|Túnez|تونس
TO TON|Tonga|Tonga|Tonga|تونغا
TR TUR|Türkiye|Türkiye|Türkiye|تركيا
TT TTO|Trinidad and Tobago|Trinité-et-Tobago|Trinidad y Tabago|ترينيداد وتوباغو
TV TUV|Tuvalu|Tuvalu|Tuvalu|توفالو
TW TWN|Taiwan|Taïwan|Taiwán|تايوان
TZ TZA|United Republic of Tanzania|République-Unie de Tanzanie|República Unida de Tanzanía|جمهورية تنزانيا المتحدة
UA UKR|Ukraine|Ukraine|Ucrania|أوكرانيا
UG UGA|Uganda|Ouganda|Uganda|أوغندا
UM UMI|United States Minor Outlying Islands|Îles mineures éloignées des États-Unis|Islas menores alejadas de Estados Unidos|جزر الولايات المتحدة الصغيرة النائية
US USA|United States of America|États-Unis d'Amérique|Estados Unidos de América|الولايات المتحدة الأمريكية
UY URY|Uruguay|Uruguay|Uruguay|أوروغواي
UZ UZB|Uzbekistan|Ouzbékistan|Uzbekistán|أوزبكستان
VA VAT|Holy See|Saint-Siège|Santa Sede|الكرسي الرسولي
VC VCT|Saint Vincent and the Grenadines|Saint-Vincent-et-les Grenadines|San Vicente y las Granadinas|سانت فنسنت وجزر غرينادين
VE VEN|Venezuela (Bolivarian Republic of)|Venezuela (République bolivarienne du)|Venezuela (República Bolivariana de)|فنزويلا (جمهورية - البوليفارية)
VG VGB|British Virgin Islands|Îles Vierges britanniques|Islas Vírgenes Británicas|جزر فرجن البريطانية
VI VIR|United States Virgin Islands|Îles Vierges américaines|Islas Vírgenes de los Estados Unidos|جزر فرجن التابعة للولايات المتحدة
VN VNM|Viet Nam|Viet Nam|Viet Nam|فييت نام
VU VUT|Vanuatu|Vanuatu|Vanuatu|فانواتو
WF WLF|Wallis and Futuna Islands|Îles Wallis-et-Futuna|Islas Wallis y Futuna|جزر واليس وفوتونا
WS WSM|Samoa|Samoa|Samoa|ساموا
XK XKK|Kosovo|Kosovo|Kosovo|كوسوفو
YE YEM|Yemen|Yémen|Yemen|اليمن
YT MYT|Mayotte|Mayotte|Mayotte|مايوت
ZA ZAF|South Africa|Afrique du Sud|Sudáfrica|جنوب أفريقيا
ZM ZMB|Zambia|Zambie|Zambia|زامبيا
ZW ZWE|Zimbabwe|Zimbabwe|Zimbabwe|زمبابوي
`;
